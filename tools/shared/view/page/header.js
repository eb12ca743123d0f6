// The top of the page: the violation, the plan, and the command to repeat the run.

function showHead(panes, jump) {
  const head = document.getElementById('head');
  const {run} = panes[0];
  const isAlone = panes.length === 1;
  document.title = (run.title || 'a run') + ' – space-time view';
  head.append(roleLegend(panes.map(pane => pane.run)));
  head.append(element('h1', {}, run.title || 'a run', ' ', backLink() || element('small', {}, isAlone ? factsOfRun(run).join(' · ') : '')));
  for (const pane of panes) {
    if (!isAlone) pane.caption.append(nameOfOne(pane.run, panes));
    (isAlone ? head : pane.caption).append(run.tour.length ? '' : verdict(pane, jump));
  }
  if (run.simplifications.length) {
    head.append(element('p', {class: 'quiet simplified'}, `On this page, ${run.simplifications.join(', and ')}. `,
      element('a', {href: exactQuery}, 'Show the exact run')));
  }
  if (run.plan.length) {
    head.append(element('p', {class: 'plan'}, element('b', {}, 'The fault schedule: '), run.plan.join('; ')));
  }
  if (run.replay) {
    head.append(element('p', {class: 'replay'}, element('b', {}, run.tour.length ? 'The whole run, with your solution: ' : 'Run it again: '),
      element('code', {}, run.replay), ' ', copyButton(run.replay)));
  }
}

function factsOfRun(run) {
  return [run.world, !['search', 'history'].includes(run.world) && 'seed ' + run.seed,
    countOf(run.nodes.length, 'node'), countOf(run.clients.length, 'client'), countOf(run.count, 'event'),
    run.world === 'history' ? 'time counts calls and returns' : spanText(run.end)].filter(Boolean);
}

// Returns the caption that distinguishes one of two compared runs.
function nameOfOne(run, panes) {
  const haveOneTitle = panes.every(pane => pane.run.title === run.title);
  const [name, ...facts] = haveOneTitle ? factsOfRun(run) : [run.title, ...factsOfRun(run)];
  return element('p', {}, element('b', {}, name), ' · ' + facts.join(' · '));
}

function verdict(pane, jump) {
  const {run} = pane;
  const line = element('p', {class: run.violation ? 'verdict bad' : 'verdict good'});
  line.append(run.violation ? '✕ ' + run.violation.trim().replace(/\n\s*/g, ' · ') : '✓ No property was violated in this run.');
  for (const witness of run.witnesses) {
    line.append(' ', element('button', {class: 'witness', onclick: () => jump(pane, witness)},
      `${witnessKind(run, witness)} #${witness + 1} ${actorOf(run, witness)}, ${spanText(run.at[witness])}`));
  }
  return line;
}

function copyButton(text, label = 'copy') {
  return element('button', {onclick: async event => {
    const button = event.currentTarget;
    try {
      await navigator.clipboard.writeText(text);
    } catch {  // the browser may forbid this for a page from file://
      const area = element('textarea', {});
      area.value = text;
      document.body.append(area);
      area.select();
      document.execCommand('copy');
      area.remove();
    }
    button.textContent = 'copied';
    setTimeout(() => { button.textContent = label; }, 1500);
  }}, label);
}
