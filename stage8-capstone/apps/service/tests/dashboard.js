// Uses the dashboard as a person would. `./lab test service` puts this script at the end of the page.

const visit = async () => {
  const next = step => fetch('/next', {method: 'POST', body: step});
  const until = async test => {
    const end = Date.now() + 180000;
    while (!await test()) {
      if (Date.now() > end) throw new Error('it has not happened within three minutes');
      await new Promise(done => setTimeout(done, 50));
    }
  };
  const text = name => document.getElementById(name)?.textContent || '';
  const rate = name => Number(document.querySelector(`#${name} [data-is=rate]`)?.textContent);
  const click = (name, action) => document.querySelector(`#${name} [data-action=${action}]`).click();
  const choose = (name, algorithm) => {
    const select = document.querySelector(`#${name} select`);
    select.value = algorithm;
    select.dispatchEvent(new Event('change'));
  };
  const serves = name => text(name).includes('healthy') && rate(name) > 0;
  const answered = async () => Number(await (await fetch('/answered')).text());
  const frontends = ['frontend-1', 'frontend-2', 'frontend-3'];

  await next('the page says whose code each stage is');
  await until(() => document.querySelectorAll('#stages li[data-origin=borrowed]').length === 8);

  // The test's own requests all come from one visitor, whom the hash ring would keep on one frontend.
  await next('all frontends serve requests');
  choose('balancer-1', 'least-connections');
  await until(() => frontends.every(serves));

  await next('a killed server is shown as down, and its balancer notices it');
  click('frontend-2', 'kill');
  await until(() => text('frontend-2').includes('down, gets no requests'));

  await next('the membership drops it');
  await until(() => text('frontend-2').includes('SWIM: failed'));

  await next('the service goes on without it');
  const before = await answered();
  await until(async () => await answered() > before + 100);

  await next('an alert fires');
  await until(() => text('alerts').includes('ServerIsDown frontend-2'));

  await next('a server that was restarted serves requests again, and its alert resolves');
  click('frontend-2', 'start');
  await until(() => frontends.every(serves) && !text('alerts').includes('ServerIsDown'));

  await next('round robin gives a slow server as many requests as the others');
  choose('balancer-1', 'round-robin');
  click('frontend-1', 'slow');
  const isMeasuredSlow = () => /p50 (\d{3} ms|[\d.]+ s)/.test(text('frontend-1'));
  await until(() => isMeasuredSlow() && rate('frontend-1') > 0.7 * rate('frontend-2'));

  await next('least connections gives it fewer');
  choose('balancer-1', 'least-connections');
  await until(() => rate('frontend-1') < 0.5 * rate('frontend-2'));
  click('frontend-1', 'fast');

  await next('a drained server finishes its requests and gets no more');
  click('frontend-3', 'drain');
  await until(() => text('frontend-3').includes('drained, can be stopped') && rate('frontend-3') === 0);

  await next('it can come back');
  click('frontend-3', 'undrain');
  await until(() => serves('frontend-3'));

  await next('a new frontend serves requests');
  document.querySelector('[data-tier=frontends]').click();
  await until(() => serves('frontend-4'));

  await next('a removed frontend leaves');
  click('frontend-4', 'remove');
  await until(() => !document.getElementById('frontend-4'));

  await next('an application server shows its work');
  await fetch('/read', {method: 'POST'});
  await until(() => rate('server-1') > 0);

  await next('a seat that is bought lights up in the hall');
  const seat = document.querySelectorAll('#hall i')[7 * 64 + 63];
  const order = {method: 'POST', mode: 'no-cors', body: new URLSearchParams({seat: 63, customer: 1})};
  await until(async () => await fetch(seat.parentNode.href, order) && seat.className === 'sold');

  await next('its records appear in two orders');
  await until(() => ['by-wall-clock', 'by-hybrid-clock'].every(id => text(id).includes('confirmed')));

  await next('the books report the sale');
  const closeBooks = document.getElementById('close-books');
  await until(() => {
    if (text('books-status').startsWith('1 sale ')) return true;
    closeBooks.click();  // does nothing while a job runs
  });

  await next('the frontends count the views');
  await until(() => frontends.every(name => / [1-9][\d,]* views/.test(text(name))));

  await next('a crowd buys more seats');
  const sold = () => document.querySelectorAll('#hall .sold').length;
  const soldBefore = sold();
  document.querySelector('[data-crowd=steady]').click();
  await until(() => sold() > soldBefore && Number(text('goodput')) > 0);

  await next('the leader of the store is marked');
  await until(() => text('database').includes('leader'));

  await next('an application server shows that the store is unavailable');
  click('database-1', 'kill');
  click('database-2', 'kill');
  await until(() => text('servers').includes('store unavailable'));

  await next('the chart and the cards show that requests fail');
  await until(() => Number(text('failed')) > 0 && frontends.every(name => text(name).includes('requests fail')));
  await until(() => text('database-3').includes('no majority'));

  await next('');
};

visit().catch(error => {
  const page = document.body.innerText.replace(/\s+/g, ' ');
  fetch('/failed', {method: 'POST', body: `${error.message}; the page says: ${page}`});
});
