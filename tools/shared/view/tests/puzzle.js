// Plays a puzzle using clicks and keys. Appended to report.js.

const {solution} = app.game.table;
const click = name => document.querySelector(`[data-move="${CSS.escape(name)}"]`).click();
const hasWon = () => app.remark.textContent.includes('You have won') ? '' : 'it says: ' + app.remark.textContent;

check('the cards and the diagram name the nodes as the story does', () => {
  const names = app.scene.cards.map(card => card.ariaLabel);
  const story = (app.game.table.story + app.game.table.task).toLowerCase();
  return differs(String(app.pane.columns.map(({name}) => name)), String(names)) || names.find(name => !story.includes(name.split(' ')[0]));
});
check('a move is announced, and the focus stays with its node', () => {
  const button = [...app.board.querySelectorAll('.tray .move:enabled')].at(-1);
  const name = button.closest('.tray').ariaLabel;
  button.focus();
  button.click();
  const problem = differs(button.ariaLabel.split(':')[0], name) || differs(document.activeElement.ariaLabel, name) ||
    differs(document.getElementById('status').textContent.split(':')[0], 'Move 1');
  app.go([]);
  return problem;
});
check('nothing is hidden on the way to the win, and a click on a message delivers it', () => {
  for (const k of solution.keys()) {
    app.go(solution.slice(0, k));
    app.fit();
    if (hiddenIn(app.scene)) return hiddenIn(app.scene);
    if (!solution[k].startsWith('deliver')) continue;
    app.board.querySelector('.dart.clickable').click();
    if (!app.names[k]?.startsWith('deliver')) return 'the click has made the move ' + app.names[k];
  }
  app.go([]);
  return '';
});
check('the diagram is one click away', () => {
  document.querySelector('#tools [aria-pressed=false]').click();
  return differs(app.pane.scroller.clientWidth > 0, true);
});
check('the shortest solution wins', () => {
  for (const name of solution) for (const each of new Set([name.split('!')[0], name])) click(each);
  drawPane(app.pane);
  return hasWon();
});
check('the win leaves the cards on the screen', () => differs(app.scene.box.getBoundingClientRect().top > -1, true));
check('it links to its lesson and to a rule', () => differs(Boolean(document.querySelector('h1 a') && app.remark.querySelector('a')), true));
if (part.fields.members) check('the cards disagree about the members at some point', () => {
  const opinions = ({position}) => drawFields(app.game.ids.map((id, k) => ({id, view: viewIn(app.game, position, k)})), app.game.ids)
    .find(({title}) => title === 'members').rows.map(({words}) => words);
  return differs(app.turns.some(turn => new Set(opinions(turn)).size > 1), true);
});
check('the address holds the moves', () => differs(decodeURIComponent(location.hash), '#moves/' + solution.join('/')));
check('an event opens in place of the cards', () => {
  for (let i = 0; i < app.pane.run.count; ++i) app.inspect(i);
  const wasHidden = app.board.hidden;
  press('Escape');
  return differs(wasHidden && !app.board.hidden, true);
});
if (app.games[1]) {
  await app.compare();
  check('the correct protocol differs', () => differs(Boolean(!app.verdict && app.remark.querySelector('.said .drawn, .said p')), true));
  await app.switchTo(0, solution);
}
document.body.style.display = 'none';  // the remaining checks make many moves, and none depends on the layout
check('u takes moves back, and hints lead to the win', () => {
  for (let k = 0; k < solution.length; ++k) press('u');
  if (app.names.length) return 'moves are left';
  for (let k = 0; k < 2 * solution.length && !app.verdict; ++k) {
    if (!app.board.querySelector('.hinted')) press('h');
    app.board.querySelector('.hinted').click();
  }
  return hasWon();
});
check('every button that a player can reach has its row', () => {
  for (let game = 0, random = 1; game < 5; ++game) {
    app.go([]);
    for (let k = 0; k < 20 && !app.verdict; ++k) {
      const buttons = app.board.querySelectorAll('.move:enabled');
      buttons[(random = random * 48271 % 2147483647) % buttons.length]?.click();
      if (app.remark.querySelector('.said')) return app.remark.textContent;
    }
  }
  return '';
});
check('the cards are those of the tour', () => {
  if (!topic().fitsAnyRun) return '';
  app.go(solution);
  const text = app.scene.cards.map(card => card.textContent).join(' ');
  const expected = {'A candidate that counts votes': /2 of 5 votes/, 'A call that runs twice': /executions of "call \d" ?2/}[app.game.table.title];
  return app.scene.box.querySelector('.chip') && !/undefined|NaN|\[object/.test(text) && (expected?.test(text) ?? true) ? '' : 'they say ' + text;
});
finishReport();
