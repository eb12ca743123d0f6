// A text is a list of characters, each with its author. A character is a code point, as for the server.

function charactersOf(runs) {
  return runs.flatMap(([author, text]) => [...text].map(character => ({character, author})));
}

function textOf(characters) {
  return characters.map(({character}) => character).join('');
}

// The edit that turned one text into the other: a place, how many characters were erased, and the new text. The cursor is
// behind it. That shows which one of several equal characters is new.
function findEdit(before, after, cursor) {
  const shorter = Math.min(before.length, after.length);
  let at = 0;
  let end = 0;
  const endsAlike = () =>
    at + end < shorter && before[before.length - 1 - end].character === after[after.length - 1 - end];
  while (end < after.length - cursor && endsAlike()) ++end;
  while (at + end < shorter && before[at].character === after[at]) ++at;
  while (endsAlike()) ++end;  // an edit far from the cursor, such as an undo
  return [at, before.length - at - end, after.slice(at, after.length - end).join('')];
}

// Replaces characters, and returns where these places are afterwards. A place stays behind the character to its left. An erased
// character remembers its own, because it may return.
function replaceCharacters(characters, at, erased, inserted, places = []) {
  let left = characters[at - 1];
  for (const character of characters.splice(at, erased, ...inserted)) {
    character.left = left;
    left = character;
  }
  return places.map(place =>
    place <= at ? place : place < at + erased ? at : place + inserted.length - erased);
}

// Where an erased character was: behind the first one to its left that is still there.
function placeOfErased(characters, {left}) {
  while (left && !characters.includes(left)) left = left.left;
  return characters.indexOf(left) + 1;
}
