description: ReplaceFullPath discards the rest of the path. The requests are still mirrored.
replace:
  - from: ReplacePrefixMatch
    to: ReplaceFullPath
  - from: replacePrefixMatch
    to: replaceFullPath
