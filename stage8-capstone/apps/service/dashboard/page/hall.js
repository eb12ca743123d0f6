// The concert hall, in which a seat lights up once the payment provider has charged for it.

const hall = document.getElementById('hall');

// Each section links to its page in the shop.
function buildHall(sections, seatsPerSection, shop) {
  for (let section = 0; section < sections; ++section) {
    const link = hall.appendChild(document.createElement('a'));
    Object.assign(link, {href: `${shop}?section=${section}`, target: '_blank'});
    link.innerHTML = '<i></i>'.repeat(seatsPerSection) + `<span>${section}</span>`;
    link.ariaLabel = `section ${section}`;
  }
}

function showHall({sections, seatsPerSection, charges, shopUrls}, shop) {
  if (!hall.children.length) buildHall(sections, seatsPerSection, shop);
  const seats = hall.querySelectorAll('i');
  const payments = Array(seats.length).fill(0);
  // The order number modulo the number of seats identifies the seat (office/orders.h).
  for (const [order, count] of Object.entries(charges)) payments[order % seats.length] += count;
  seats.forEach((seat, i) => seat.className = ['', 'sold'][payments[i]] ?? 'oversold');
  const sold = payments.filter(count => count > 0).length;
  const oversold = payments.filter(count => count > 1).length;
  document.getElementById('sold').textContent = `${sold} of ${seats.length}` + (oversold ? `, ${oversold} paid for twice` : '');
  document.getElementById('invitation').textContent = shopUrls.length ? `Buy yours at ${shopUrls.join(' or ')}` : '';
}
