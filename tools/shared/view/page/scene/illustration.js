// Draws the cards of the part's topic (topics/topics.js), for tours, traces and games alike. `run` is a Run or a GameLog.

const isIllustrated = run => Boolean(topic().card && (run.tour.length || topic().fitsAnyRun));

// Returns the topic's card, disk or board after event i, marking what has changed since event `since`. Returns null if the
// topic doesn't know how to draw this moment.
function topicRows(run, key, i, since, id) {
  const rowsAt = last => {
    const rows = () => topic()[key]?.(new Moment(run, last, id)) ?? null;
    return run.tour.length ? rows() : ifFieldsMatch(rows);
  };
  const rows = isIllustrated(run) && rowsAt(i);
  return rows ? chipRows(rows, rowsAt(since) ?? []) : null;
}

// Adds the topic's rows to a subject of Scene.show(). In a tour they replace all fields. Someone who is debugging needs
// the whole state, so elsewhere they replace only what they cover.
function illustrated(run, subject, i, since) {
  if (!isIllustrated(run)) return subject;
  const card = subject.fault === 'down' ? null : topicRows(run, 'card', i, since, subject.id);
  const rows = [...card ?? [], ...topicRows(run, 'disk', i, since, subject.id) ?? []];
  if (run.tour.length) return {...subject, rows, hidesFields: true, role: topic().hidesRoles ? '' : subject.role};

  const covered = card && topic().covers || [];
  const uncovered = view => !view?.fields ? view
    : {fields: view.fields.filter(([name]) => !covered.includes(name)).map(([name, value]) => [name, uncovered(value)])};
  const outputs = covered.includes('outputs') ? {outputs: subject.outputs.filter(isCited), newOutputs: 0} : {};
  return {...subject, ...outputs, rows, view: uncovered(subject.view), before: uncovered(subject.before)};
}
