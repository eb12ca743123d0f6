#pragma once

namespace octet::lab {

/// Starts a helper process that removes our TemporaryFolders after we exit, even on Ctrl-C, a
/// closed terminal or kill -9. Must be called before starting any threads.
void start_janitor();

}  // namespace octet::lab
