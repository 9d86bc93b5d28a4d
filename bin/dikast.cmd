@node "%~dp0dikast.cjs" %*
