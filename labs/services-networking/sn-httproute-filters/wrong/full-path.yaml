description: You used ReplaceFullPath, which discards the rest of the path.
breaks: [2]
replace:
  - from: ReplacePrefixMatch
    to: ReplaceFullPath
  - from: replacePrefixMatch
    to: replaceFullPath
