// Finds room for the labels in one frame of the network. A box is given by its center and size.
//
// The cost of a spot is its distance in pixels from the label's subject, plus a penalty for whatever it would hide.

const acceptableCost = 60;
const pointsPerCut = 10;

class LabelLayout {
  // Takes the centers of the discs and packets, and the two ends of each cut link.
  constructor(room, discs, packets, cuts) {
    const around = ({x, y}, radius) => ({x, y, width: 2 * radius, height: 2 * radius});
    const between = (p, q, share) => ({x: p.x + share * (q.x - p.x), y: p.y + share * (q.y - p.y)});
    this.room = room;
    this.taken = discs.map(at => around(at, discRadius + 5));
    this.packets = packets.map(at => around(at, 9));
    this.visibleCuts = cuts.map(ends => Array.from({length: pointsPerCut}, (unused, k) => around(between(...ends, k / (pointsPerCut - 1)), 0)));
  }

  // Returns the cheapest free box with its `cost`, which is infinite if there is none. Only the focused label may exceed
  // the acceptable cost. A moving label keeps its `shift` from the subject for as long as that spot is free.
  bestSpot({at, look, isFocus}, width, height, shift) {
    const inside = (x, y) => ({width, height,
      x: clamp(x, width / 2 + 2, this.room.width - width / 2 - 2), y: clamp(y, height / 2 + 2, this.room.height - height / 2 - 2)});
    const gapTo = ({x, y}) => Math.hypot(Math.max(0, Math.abs(x - at.x) - width / 2), Math.max(0, Math.abs(y - at.y) - height / 2));
    const isFree = spot => gapTo(spot) >= 10 && !this.taken.some(box => overlap(spot, box));
    const kept = shift && inside(at.x + shift.x, at.y + shift.y);
    if (kept && isFree(kept)) return {...kept, cost: 0};

    const axis = look === 'note' ? 'y' : 'x';  // notes belong beside their node, and other labels above or below
    const near = (center, size) => Array.from({length: (size + (isFocus ? 300 : 90)) / 6}, (unused, k) => center + (k % 2 ? 3 * k + 3 : -3 * k));
    const columns = near(at.x, width);
    let best = {cost: Infinity};
    for (const y of near(at.y, height)) for (const x of columns) {
      const spot = inside(x, y), distance = gapTo(spot) + Math.abs(spot[axis] - at[axis]) / 8;
      const cost = distance < best.cost && isFree(spot) ? distance + this.penaltyAt(spot) : Infinity;
      if (cost < best.cost && (isFocus || cost < acceptableCost)) best = {...spot, cost};
    }
    return best;
  }

  occupy(spot) {
    this.taken.push(spot);
    this.visibleCuts = this.visibleCuts.map(points => points.filter(point => !overlap(spot, point)));
  }

  // A label may cross a cut link, provided that most of the link remains visible.
  penaltyAt(spot) {
    let penalty = this.packets.some(box => overlap(spot, box)) ? 500 : 0;
    for (const points of this.visibleCuts) {
      const hidden = points.filter(point => overlap(spot, point)).length;
      penalty += hidden * (points.length - hidden > pointsPerCut / 2 ? 5 : acceptableCost);
    }
    return penalty;
  }
}

// Whether two boxes come too close.
const overlap = (one, other) =>
  Math.abs(one.x - other.x) < (one.width + other.width) / 2 + 3 && Math.abs(one.y - other.y) < (one.height + other.height) / 2 + 3;
