#include "swim/member.h"

// Part 5g (challenge): when config.lifeguard is set, a member that is missing acks uses longer
// timeouts. Declare the functions and data members in swim/member.h.
