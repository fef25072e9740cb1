# SPDX-License-Identifier: LGPL-2.1-or-later
dotnet_sources = files('Area.cs', 'Safeguard.cs')
install_data(dotnet_sources, install_dir: get_option('datadir') / 'safeguard-' + api_version / 'dotnet')
