// Polls the service's state once a second and renders it.

const problem = document.getElementById('problem');
const scaling = document.getElementById('scaling');

function complain(text) {
  problem.textContent = text;
  problem.hidden = !text;
}

// Posts an action such as /kill/server-2, which requires the secret if other machines can reach the dashboard.
async function act(...words) {
  const headers = {Authorization: `Bearer ${sessionStorage.secret}`};
  const {status} = await fetch('/' + words.join('/'), {method: 'POST', headers});
  if (status === 401) {
    sessionStorage.secret = prompt('The secret of the service (OCTET_SECRET):') ?? '';
    if (sessionStorage.secret) return act(...words);
  }
  await show();
}

// Servers with the same problem share a line.
function problems({servers, stages, problem}) {
  const names = new Map([[problem, ['scaling']]]);
  const add = (text, name) => names.set(text, [...names.get(text) || [], name]);
  for (const stage of stages) add(stage.problem, 'stage ' + stage.number);
  for (const server of servers) {
    for (const text of [server.problem, ...Object.values(server.status.problems || {})]) add(text, server.name);
  }
  names.delete('');

  const lines = [...names].map(([text, who]) => `${text} (${who.join(', ')})`);
  if (lines.some(line => line.includes('not written yet'))) {
    lines.push("If you have our solutions, ./lab up 8 --on-reference borrows the earlier stages and the parts you haven't begun.");
  }
  return lines.join('\n');
}

// Says how well the balancers keep each visitor on one frontend.
function showMoves({since, returned, moved}) {
  const percent = Math.round(100 * moved / returned);
  document.getElementById('moves').textContent =
    returned ? `Since “${since},” ${percent}% of ${returned} visitors have changed frontends.` : '';
}

function showAlerts(alerts) {
  const strip = document.getElementById('alerts');
  const text = alerts.length ? `${alerts.length} firing: ${alerts.join(' · ')}` : 'No alert fires.';
  if (strip.textContent !== text) strip.textContent = text;  // rewriting it would make screen readers repeat it
  strip.title = alerts.join('\n');
  strip.classList.toggle('firing', alerts.length > 0);
}

// A second click on a button sends its users home.
function showCrowd(size) {
  for (const button of document.querySelectorAll('[data-crowd]')) {
    const isOn = button.dataset.crowd === size;
    button.classList.toggle('on', isOn);
    button.setAttribute('aria-pressed', isOn);
    button.onclick = () => act('crowd', isOn ? 'none' : button.dataset.crowd);
  }
}

async function show() {
  let state = null;
  try {
    state = await (await fetch('/state')).json();
  } catch {
    return complain("The dashboard doesn't respond. If you have killed only the dashboard, the shop is still open.");
  }

  complain(problems(state));
  showStages(state);
  showAlerts(state.alerts);
  showCrowd(state.crowd);
  showMoves(state.moves);

  const shop = `http://${location.hostname}:${state.port}/`;
  document.getElementById('shop').href = shop;
  showHall(state.hall, shop);
  showPurchase(state);
  showBooks(state);

  scaling.checked = state.isScaling;
  document.body.classList.toggle('watching', !state.startsServers);
  if (state.store) showShards(state.store);
  showCards(state.servers, state.algorithms);
  drawLines(state.servers);
  drawHistory(state.history);
}

document.getElementById('kill-dashboard').onclick = () => act('kill', 'dashboard').catch(show);
scaling.onchange = () => act('scale', scaling.checked ? 'on' : 'off');
for (const button of document.querySelectorAll('[data-tier]')) {
  button.onclick = () => act('add', button.dataset.tier);
}
addEventListener('resize', show);
setInterval(show, 1000);
show();
