description: You used ReplaceFullPath, which discards the rest of the path.
replace:
  - from: ReplacePrefixMatch
    to: ReplaceFullPath
  - from: replacePrefixMatch
    to: replaceFullPath
