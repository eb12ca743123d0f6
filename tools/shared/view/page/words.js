// Formatting helpers. Event descriptions and labels come precomputed from run_data.cc.

// "1 event", "2 events"; 0 if there are none.
function countOf(count, noun) {
  return count && count + ' ' + noun + (count === 1 ? '' : 's');
}

function timeText(at) {
  return (Math.floor(at / 1000) / 1e6).toFixed(6) + ' s';
}

// "148 ms": a short form for the axis and the gaps.
function spanText(nanoseconds) {
  const [unit, size] = nanoseconds >= 1e9 ? ['s', 1e9] : nanoseconds >= 1e6 ? ['ms', 1e6]
    : nanoseconds >= 1e3 ? ['µs', 1e3] : ['ns', 1];
  if (nanoseconds === 0) return '0';
  return +(nanoseconds / size).toPrecision(4) + ' ' + unit;
}

// Times above a second use more digits so that neighboring axis labels remain distinguishable.
function axisText(at) {
  return at >= 1e9 ? (at / 1e9).toFixed(4) + ' s' : spanText(at);
}

// Returns the player's move number, or '' for a puzzle's automatic opening moves.
function moveText(run, at) {
  return at < run.firstMove ? '' : String(at - run.firstMove + 1);
}

// Formats an id as "7" or "0x1dbc7a41", matching runtime/codec/id_text.cc.
function idText(id) {
  return id >= 1 << 16 ? '0x' + Number(id).toString(16).padStart(8, '0') : String(id);
}

function actorOf(run, i) {
  if (run.isOfClient(i)) return 'client ' + run.node[i];
  return run.node[i] === 0 ? 'network' : nodeName(run.node[i]);
}

// "#6 0.001500 s node 1 gets Ping{"number":1} from node 2"
function lineOf(run, i) {
  return '#' + (i + 1) + ' ' + (run.isGame ? '' : timeText(run.at[i]) + ' ') + run.words[i];
}
