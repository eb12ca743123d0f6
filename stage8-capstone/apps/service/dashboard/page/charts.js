// The last minute as two charts, with a mark for each click on a button.

const seconds = 60;
const markWidth = 110;  // minimum pixels between labeled marks

// Rounds up coarsely so that the scale rarely changes.
function roundUp(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * [1, 1.5, 2, 3, 5, 7, 10].find(step => step * power >= value);
}

// `series` maps CSS classes to values, and later series are drawn on top.
function drawChart(id, history, series, textOf) {
  const chart = document.getElementById(id);
  const {clientWidth: width, clientHeight: height} = chart;
  const top = 14;
  const most = roundUp(Math.max(10, ...Object.values(series).flatMap(valueOf => history.map(valueOf))));
  const x = i => width * (1 - (history.length - 1 - i) / (seconds - 1));
  const y = value => height - (height - top) * value / most;
  const marked = history.flatMap(({mark}, i) => mark ? [{mark, at: x(i)}] : []);
  const marks = marked.map(({mark, at}, i) => `<path class="mark" d="M${at},${top}V${height}"/>` +
    (at < 1.5 * markWidth || marked[i + 1]?.at - at < markWidth ? ''
      : `<text x="${at}" y="${top - 3}" text-anchor="end">${mark}</text>`));
  const areas = Object.entries(series).map(([style, valueOf]) => {
    const line = history.map((sample, i) => `${x(i)},${y(valueOf(sample))}`).join('L');
    return `<g class="${style}"><path class="area" d="M${x(0)},${height}L${line}L${width},${height}"/>` +
      `<path class="line" d="M${line}"/></g>`;
  });
  chart.innerHTML = `${areas.join('')}<text y="${top - 3}">${textOf(most)}</text>${marks.join('')}`;
}

function drawHistory(history) {
  if (!history.length) return;
  const {numbers: {rate = 0, goodput = 0, p99}, isFromCrowd} = history[history.length - 1];
  document.getElementById('vantage').textContent = isFromCrowd ? 'at the crowd:' : 'at the balancers:';
  document.getElementById('offered').textContent = rate;
  document.getElementById('goodput').textContent = goodput;
  document.getElementById('failed').textContent = rate - goodput;
  document.getElementById('p99').textContent = p99 ? milliseconds(p99) : '–';

  const metric = name => ({numbers}) => numbers[name] || 0;
  // Goodput covers part of the area of all requests, so what remains visible has failed.
  drawChart('rates', history, {bad: metric('rate'), good: metric('goodput')}, value => value);
  drawChart('waits', history, {latency: metric('p99')}, milliseconds);
}
