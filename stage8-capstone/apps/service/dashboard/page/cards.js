// Renders a card for each server, with statistics and buttons for injecting faults.

const cards = new Map();  // by server name

// What a click on each button would do now: an action, its label, and whether it undoes another one.
const buttons = [
  server => server.condition === 'down' ? ['start', 'restart', true] : ['kill', 'kill'],
  server => ({up: ['pause', 'pause'], paused: ['resume', 'resume', true]})[server.condition],
  server => server.canIsolate && (server.isIsolated ? ['reconnect', 'isolate', true] : ['isolate', 'isolate']),
  server => server.canSlow && (server.isSlow ? ['fast', 'slow', true] : ['slow', 'slow']),
  server => document.getElementById('to-' + server.tier) && (server.isDrained ? ['undrain', 'drain', true] : ['drain', 'drain']),
  server => server.status.audience && (server.isPartitioned ? ['heal', 'partition', true] : ['partition', 'partition']),
  server => server.tier === 'frontends' && ['remove', '×'],
];

function copyOf(template) {
  return document.getElementById(template).content.firstElementChild.cloneNode(true);
}

function milliseconds(value) {
  return value < 1000 ? value.toFixed(value < 10 ? 1 : 0) + ' ms' : (value / 1000).toFixed(1) + ' s';
}

// Describes a database server's replication lag.
function lagOf({octet_primary: isPrimary, octet_replication_lag_bytes: lag}) {
  if (isPrimary || lag === undefined) return '';
  return lag < 10000 ? `, ${lag} bytes behind` : `, ${Math.round(lag / 1000)} kB behind`;
}

// Whether most servers of a Raft group are running, without which none of them can commit.
function hasMajority({tier}, servers) {
  const group = servers.filter(server => server.tier === tier);
  return 2 * group.filter(({condition, isIsolated}) => condition === 'up' && !isIsolated).length > group.length;
}

// Returns the CSS class and label for a server's condition, including whether the balancer has noticed it.
function conditionOf(server, servers) {
  const {usable, inProgress, rate, goodput} = server.numbers;
  const isBalanced = document.getElementById('to-' + server.tier);
  const hasNoticed = !isBalanced ? '' : usable ? ', but still gets requests' : ', gets no requests';
  const lag = lagOf(server.gauges);
  if (server.condition === 'down') return ['bad', 'down' + hasNoticed + lag];
  if (server.condition === 'paused') return ['warn', 'paused' + hasNoticed + lag];
  if (server.isIsolated) return ['bad', 'isolated' + hasNoticed];
  if (server.role && !hasMajority(server, servers)) return ['bad', 'no majority'];
  if (server.role) return [server.role === 'leader' ? 'leads' : '', server.role];
  if (server.gauges.octet_primary) return ['', 'primary'];
  if (lag) return ['', 'replica' + lag];
  if (server.status.isStandby) return ['idle', 'standby'];
  if (server.isNew) return ['idle', 'starting'];
  if (server.isIdle) return ['idle', 'drained, can be stopped'];
  if (server.isDrained) return ['idle', inProgress ? 'draining, ' + inProgress + ' left' : 'draining'];
  if (server.gauges.octet_queued_work > 40) return ['bad', 'overloaded'];
  if (server.gauges.octet_store_failing) return ['warn', 'store unavailable'];
  if (usable === 0) return ['bad', 'ejected by its balancer'];
  const failing = rate ? Math.round(100 * (1 - goodput / rate)) : 0;
  if (failing > 0) return [failing < 50 ? 'warn' : 'bad', `${failing}% of requests fail`];
  return server.isSlow ? ['warn', 'slow: 200 ms more'] : ['', usable === undefined ? 'running' : 'healthy'];
}

// Describes what the balancers' membership lists say about a frontend (part 5b), and what it has counted (7a, 7b).
function gossipOf({name, tier, status: {audience}}, servers) {
  if (tier !== 'frontends') return '';

  const balancers = servers.filter(({balances}) => balances);
  const opinions = new Set(balancers.map(({status}) => status.members?.[name]).filter(Boolean));
  const facts = opinions.size ? ['SWIM: ' + [...opinions].sort().join(' or ')] : [];
  if (audience) facts.push(`${audience.views.toLocaleString('en-US')} views`, `${audience.watchers} watching`);
  return facts.join(' · ');
}

function makeCard(server, algorithms) {
  const card = copyOf('card');
  card.id = server.name;
  const select = card.querySelector('select');
  select.append(...algorithms.map(name => new Option(name)));
  select.onchange = () => act('algorithm', server.name, select.value);
  if (!server.algorithm) select.remove();
  card.querySelector('.buttons').append(...buttons.map(() => {
    const button = document.createElement('button');
    button.onclick = () => act(button.dataset.action, server.name);
    return button;
  }));
  return card;
}

function updateCard(card, server, servers) {
  const {rate, p50, p99, failures, inProgress} = server.numbers;
  const [style, condition] = conditionOf(server, servers);
  const texts = {
    name: server.name, condition, rate,
    waits: p99 === undefined ? '' : `p50 ${milliseconds(p50)} · p99 ${milliseconds(p99)}`,
    gossip: gossipOf(server, servers),
  };
  // An application server reports only the work of its cores, not what became of the requests.
  const failed = server.tier === 'servers' ? '' : `, ${failures} failed`;
  card.title = rate === undefined ? '' : `${inProgress} in progress${failed}`;

  card.classList.remove('bad', 'warn', 'idle', 'leads');
  if (style) card.classList.add(style);
  for (const place of card.querySelectorAll('[data-is]')) place.textContent = texts[place.dataset.is];
  card.querySelector('.rate').hidden = rate === undefined;

  const select = card.querySelector('select');
  if (select && select !== document.activeElement) select.value = server.algorithm;
  card.querySelectorAll('button').forEach((button, i) => {
    const [action, label, isOn] = buttons[i](server) || [];
    button.hidden = !action;
    button.dataset.action = action;
    button.textContent = label;
    button.title = action;
    button.classList.toggle('on', Boolean(isOn));
  });
}

function sectionOf({tier, balances}) {
  if (balances) return document.getElementById('to-' + balances);
  return document.getElementById(tier === 'store-clients' ? 'database' : tier);
}

// We update cards in place, since replacing one could swallow a click.
function showCards(servers, algorithms) {
  for (const server of servers) {
    const tier = sectionOf(server);
    if (!tier) continue;
    if (!cards.has(server.name)) {
      cards.set(server.name, makeCard(server, algorithms));
      tier.append(cards.get(server.name));
    }
    updateCard(cards.get(server.name), server, servers);
  }
  for (const [name, card] of cards) {
    if (servers.some(server => server.name === name)) continue;
    card.remove();
    cards.delete(name);
  }
}
