# SPDX-License-Identifier: LGPL-2.1-or-later
own_documents_env = situations_env
own_documents_env.set('SAFEGUARD', safeguard_cli.full_path())
test('own-documents', python, args: files('test_own_documents.py'), depends: [libsafeguard, safeguard_cli],
  env: own_documents_env, suite: ['languages', 'extended'], timeout: 600)
