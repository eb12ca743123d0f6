#pragma once

#include <filesystem>
#include <string_view>

/// Writes whole files atomically and durably. On failure, each function throws a std::system_error
/// that reads "cannot write PATH: REASON".
namespace octet {

/// Permissions for a new file, which the umask restricts further.
inline constexpr auto ordinary_file = static_cast<std::filesystem::perms>(0666);
inline constexpr auto private_file = static_cast<std::filesystem::perms>(0600);

/// What a finished write has to survive. Surviving the crash of a process takes no flush, because
/// the kernel still has the data.
enum class Survives { power_failure, process_crash };

/// Gives `file` new contents, creating it if necessary. Whatever fails or crashes, and however many
/// writers compete, readers find one complete version. An exception means that the old version is
/// still in place, unless only the final flush of the folder failed.
///
/// An existing file keeps its permissions and, as far as this process may set them, its owner and
/// group. As with rename(), a symbolic link is replaced rather than followed.
void replace_file(const std::filesystem::path& file, std::string_view contents,
                  std::filesystem::perms if_new = ordinary_file,
                  Survives survives = Survives::power_failure);

/// Like replace_file(), but changes nothing and returns false if `file` exists.
[[nodiscard]] bool create_file(const std::filesystem::path& file, std::string_view contents,
                               std::filesystem::perms permissions = ordinary_file);

/// Creates `folder` and any missing parents durably. Without this, a power failure can lose a new
/// folder together with all the flushed files in it.
void create_folder(const std::filesystem::path& folder,
                   Survives survives = Survives::power_failure);

/// Makes the directory entry of `file` durable, as is necessary after renaming it.
void flush_folder_of(const std::filesystem::path& file,
                     Survives survives = Survives::power_failure);

/// Removes the hidden drafts that killed writers of `file` have left beside it. The caller must be
/// the file's only writer.
void remove_drafts(const std::filesystem::path& file);

}  // namespace octet
