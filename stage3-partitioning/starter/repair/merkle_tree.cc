#include "merkle_tree.h"

namespace octet::store {}
