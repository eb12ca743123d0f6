#pragma once

#include <cstdint>
#include <filesystem>

#include "stage8-capstone/apps/service/fleet/topology.h"

/// Gives the service's data folder a version, and moves data from where earlier releases kept it.
/// The open_ functions throw DiskError, without changing anything, if a newer release has used the
/// folder.
///
/// If a folder has data in both the old and the current layout, we use the latter and say how to
/// return to the former.
namespace octet::service::app {

/// Prepares the folder that all servers on this machine share.
void open_data_folder(const FleetConfig& config);

/// Prepares the volume of one container, if its server stores anything.
void open_volume(const FleetConfig& config, const Server& server);

/// Returns the random number that tells the hall in `folder` from all others, choosing one if the
/// hall is new. The shop's pages and cookies carry it.
std::uint32_t hall_key_in(const std::filesystem::path& folder);

/// Makes the hall in `folder` count as new.
void forget_hall_key(const std::filesystem::path& folder);

}  // namespace octet::service::app
