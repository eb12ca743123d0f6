// A text is a list of letters, each with its author. A letter is a code point, as for the server.

function lettersOf(runs) {
  return runs.flatMap(([author, text]) => [...text].map(letter => ({letter, author})));
}

function textOf(letters) {
  return letters.map(({letter}) => letter).join('');
}

// The edit that turned one text into the other: a place, how many letters were erased, and the new text. The cursor is
// behind it. That shows which one of several equal letters is new.
function findEdit(before, after, cursor) {
  const shorter = Math.min(before.length, after.length);
  let at = 0;
  let end = 0;
  const endsAlike = () =>
    at + end < shorter && before[before.length - 1 - end].letter === after[after.length - 1 - end];
  while (end < after.length - cursor && endsAlike()) ++end;
  while (at + end < shorter && before[at].letter === after[at]) ++at;
  while (endsAlike()) ++end;  // an edit far from the cursor, such as an undo
  return [at, before.length - at - end, after.slice(at, after.length - end).join('')];
}

// Replaces letters, and returns where these places are afterwards. A place stays behind the letter to its left. An erased
// letter remembers its own, because it may return.
function replaceLetters(letters, at, erased, inserted, places = []) {
  let left = letters[at - 1];
  for (const letter of letters.splice(at, erased, ...inserted)) {
    letter.left = left;
    left = letter;
  }
  return places.map(place =>
    place <= at ? place : place < at + erased ? at : place + inserted.length - erased);
}

// Where an erased letter was: behind the first one to its left that is still there.
function placeOfErased(letters, {left}) {
  while (left && !letters.includes(left)) left = left.left;
  return letters.indexOf(left) + 1;
}
