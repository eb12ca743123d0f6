// Timers as rings that run down. A span {lane, name, set, end, due} is one run of a timer, as in tools/shared/view/timers.h.

class Rings {
  // Keeps the timer that the part's topic is about, or all of them if the solution has none by that name.
  constructor(spans) {
    const named = spans.filter(({name}) => name === topic().timer?.name);
    this.spans = named.length ? named : spans;
    const names = [...new Set(spans.map(({name}) => name))], subject = names.length > 1 ? 'the next timeout' : names[0];
    this.legend = spans.length ? 'ring: ' + (named.length ? topic().timer.legend : 'time until ' + subject) : '';
  }

  // Returns the fraction that remains of the node's earliest timer, or undefined if none is running.
  leftAt(lane, now) {
    const [next] = this.spans.filter(span => span.lane === lane && span.set <= now && now < span.end).sort((one, other) => one.due - other.due);
    return next && clamp((next.due - now) / (next.due - next.set || 1), 0, 1);
  }
}
