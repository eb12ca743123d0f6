// Entry point of the trace viewer.

// Takes one run or two, as page.cc packs them.
async function start(texts) {
  const runs = (await Promise.all(texts.map(unpacked))).map(data => new Run(texts.length === 1 ? simplified(data) : data));
  if (location.search === '?embedded') return embedPlayer(runs[0]);
  const filter = new Filter(runs);
  if (runs[0].tour.length) filter.simplify(isAboutDisks(runs[0]));
  const app = {filter, panes: [], current: 0};
  Object.assign(app, {
    active: () => app.panes[app.current],
    choose: (pane, i) => { choose(app, pane, i); pane.reveal(i); },
    clear: () => choose(app, app.active(), -1),
    swap: () => { app.current = 1 - app.current; markActive(app); },
    zoom: by => { filter.zoom *= by; rearrange(app); },
  });
  readColors();
  const options = {
    filter,
    clicked: (pane, i) => choose(app, pane, i),
    pointed: (pane, i, event) => showHint(pane, i, event),
    scrolled: pane => {
      if (pane.isFollowing) { pane.isFollowing = false; return; }
      if (app.panes.length > 1) follow(pane, app.panes.find(candidate => candidate !== pane));
    },
  };
  const into = document.getElementById('panes');
  for (const run of runs) app.panes.push(new Pane(run, into, options));
  showHead(app.panes, app.choose);
  app.search = new Search(app.panes, app);
  const tools = document.getElementById('tools');
  const toFailure = () => app.choose(app.active(), failureOf(app.active().run));
  tools.append(...filter.controls(() => rearrange(app)), app.search.field, app.search.count, exportMenu(() => app.active().run),
    ...(!runs[0].tour.length && runs.some(run => run.violation || run.witnesses.length) ? [element('button', {onclick: toFailure}, 'go to the failure')] : []),
    element('button', {onclick: showRunHelp}, 'help ( ? )'));
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => {
    readColors();
    for (const pane of app.panes) pane.redraw();
    updatePanel(app);
  });
  open(app);
  if (runs.length === 1 && runs[0].count && runs[0].nodes.length && runs[0].nodes.length <= mostSceneNodes) addPlayer(app);
  listenToKeys(app);
  return app;
}

const mostSceneNodes = 24;
const isWatching = () => document.body.classList.contains('watching');

// Adds the animation, which shares the current event with the diagram when toggling. We show it
// first unless the URL links to an event, there are too many nodes, or a checker annotated the
// diagram.
function addPlayer(app) {
  const [pane] = app.panes, {run} = pane;
  const showInDiagram = i => {
    choose(app, pane, i);
    pane.lit = null;  // don't dim anything until the reader selects an event
    pane.reveal(i, true);
  };
  const player = app.player = new Player(run, document.getElementById('stage'), () => isWatching() || showInDiagram(player.event));
  const watch = isOn => {
    document.body.classList.toggle('watching', isOn);
    player.scene.box.hidden = player.facts.hidden = !isOn;
    toggle.textContent = isOn ? 'Space-time diagram' : 'Animation';
    player.fit();
    pane.resize();
  };
  const toggle = element('button', {id: 'toggle', onclick: () => {
    watch(!isWatching());
    player.rested();
  }});
  document.getElementById('head').prepend(toggle);
  const linked = Number(location.hash.match(/^#event\/(\d+)$/)?.[1]);
  watch(!linked && run.nodes.length <= 8 && !run.operations.some(({why}) => why));
  if (linked) player.go(player.goalAt(Math.min(linked, run.count) - 1));
  else if (run.violation) player.moveTo(player.goalAt(failureOf(run)), 0);
}

// Explains why the page failed to load, for example in an old browser.
function showError(error) {
  document.getElementById('head').append('This page cannot show the run: ' + error.message);
}

// Scrolls to the first difference between two runs, or else to the failure, if any.
function open(app) {
  for (const pane of app.panes) pane.resize();
  markActive(app);
  updatePanel(app);
  const [pane] = app.panes;
  if (app.panes.length > 1) {
    const match = joinPanes(app.panes);
    const note = match.areEqual ? 'These two runs are equal.'
      : match.areAlike ? 'They differ from event #' + (match.first + 1) + ' on. Events unique to one run are circled.'
      : 'Both runs scroll together, by time.';
    document.getElementById('tools').append(element('output', {}, note));
    for (const each of app.panes) each.reveal(match.areAlike ? Math.min(match.first, each.run.count - 1) : 0, true);
  } else if (pane.run.violation || pane.run.witnesses.length) {
    pane.reveal(failureOf(pane.run), true);
  }
}

function choose(app, pane, i) {
  app.current = app.panes.indexOf(pane);
  markActive(app);
  pane.choose(i);
  if (i >= 0 && app.player && app.player.event !== i) app.player.moveTo(app.player.goalAt(i), 0);
  else if (i >= 0 && !app.player) announce(lineOf(pane.run, i));
  for (const other of app.panes) {
    if (other !== pane) other.choose(i >= 0 && pane.twin[i] >= 0 ? pane.twin[i] : -1);
  }
  updatePanel(app);
}

// Shows the selected event's details. When comparing runs, we hide an unused panel to save space.
function updatePanel(app) {
  const pane = app.active();
  const panel = document.getElementById('panel');
  showPanel(pane, to => app.choose(pane, to));
  const isHidden = app.panes.length > 1 && pane.chosen < 0;
  if (panel.hidden === isHidden) return;
  panel.hidden = isHidden;
  for (const each of app.panes) each.resize();
  if (!isHidden) pane.reveal(pane.chosen);  // the lanes have narrowed
}

function rearrange(app) {
  for (const pane of app.panes) {
    const {layout, scroller} = pane;
    const place = Math.max(0, lastAtMost(layout.instantYs, scroller.scrollTop + 60));
    const anchor = layout.instants.length ? layout.instants[place].first : 0;
    const height = layout.yNear(anchor) - scroller.scrollTop;
    pane.arrange();
    scroller.scrollTop = pane.layout.yNear(anchor) - height;
  }
  app.search.find();
}

function markActive(app) {
  app.panes.forEach((pane, i) => pane.box.classList.toggle('active', app.panes.length > 1 && i === app.current));
}

function showHint(pane, i, event) {
  const hint = document.getElementById('hint');
  pane.canvas.style.cursor = i >= 0 ? 'pointer' : '';
  hint.hidden = i < 0;
  if (i < 0) return;
  const {run} = pane;
  const message = run.messageOf[i];
  const fate = message && message.send === i ? message.losses.map(to => '; lost: ' + run.text[to]).join('') : '';
  const operation = run.kind[i] === 'call' ? run.operationOf[i] : null;
  const outcome = operation ? '; ' + resultText(run, operation) +
    (operation.result >= 0 ? ' after ' + spanText(run.at[operation.result] - run.at[i]) : '') : '';
  hint.textContent = lineOf(run, i) + fate + outcome;
  hint.style.left = Math.min(event.clientX + 14, innerWidth - 380) + 'px';
  hint.style.top = Math.min(event.clientY + 16, innerHeight - 80) + 'px';
}
