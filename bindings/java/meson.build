# SPDX-License-Identifier: LGPL-2.1-or-later
java_sources = files('Area.java', 'AreaRecord.java', 'AreaResult.java', 'Door.java')
install_data(java_sources, install_dir: get_option('datadir') / 'safeguard-' + api_version / 'java')
