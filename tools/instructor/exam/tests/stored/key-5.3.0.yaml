"ann":
  bug-1: {part: 1a, mutant: 141_remembers_every_connection, dealt: 6bc85dc37e7f165b, incident: 68d98a33359dcdf2}
  bug-2: {part: 2d, mutant: 440_does_not_recheck_after_a_release, dealt: 94c43f81a773a437, incident: dbd8cd7291d8201e}
  bug-3: {part: 2c, mutant: 349_an_answer_for_the_previous_call, dealt: f4e0e0b94ada44fd, incident: 18c635ce2a3bb6e8}
"cem":
  bug-1: {part: 3a, mutant: 186_a_move_keeps_the_epoch, dealt: 34d530c12d638850, incident: 8a82e27b0ac215e1}
  bug-2: {part: 2a, mutant: 113_an_entry_of_zero_is_more_than_none, dealt: 9d63a7e787ca7727, incident: d8239f8d5d465fdc}
  bug-3: {part: 3b, mutant: 237_forgets_move_count, dealt: b2bc981394b6ed68, incident: 39ba43bbf1a02813}
