// Lists the eight stages, with the job of each and whose code does it, and labels the pieces with their badges.

function isFailing({number, problem}, servers) {
  return Boolean(problem) || servers.some(({status}) => status.problems?.[number]);
}

function showStages({stages, servers}) {
  const list = document.getElementById('stages');
  while (list.children.length < stages.length) list.append(copyOf('stage'));

  stages.forEach((stage, i) => {
    const item = list.children[i];
    const [badge, topic, origin, job] = item.children;
    const failing = stage.origin !== 'missing' && isFailing(stage, servers);
    item.id = 'stage-' + stage.number;
    badge.dataset.stage = stage.number;
    topic.textContent = stage.topic;
    origin.textContent = failing ? 'failing' : stage.origin;
    job.textContent = stage.origin === 'missing' ? stage.degradation : stage.job;

    const badges = document.querySelectorAll(`[data-stage="${stage.number}"]`);
    for (const each of badges) each.textContent = stage.number;
    for (const each of [item, ...badges]) {
      Object.assign(each.dataset, {origin: stage.origin, failing});
      each.title = `Stage ${stage.number}, ${stage.topic} (${stage.parts}): ${stage.origin}`;
    }
  });
}
