# Hints that start from the present state, in Markdown.
link: '{text} This command shows it:'
linkOnHost: '{text} This command shows it on `{host}`:'
command: 'Read the output of this command:'
commandOnHost: 'Read the output of this command on `{host}`:'
cause: '{text} Look at {where}.'
place: 'Look at {where}.'
setting: 'This command shows it:'
requirement: 'The first requirement that is not met is "{title}". Expected: {expected}. Found: {found}.'
onlyNewPods: The running Pods work, but the Pods that would replace them do not.
immutable: An update of an existing {kind} cannot change the field {field}.
workaround: Your change hides a symptom, but its cause remains.
restore: Undo that part of your change. If a symptom then returns, its cause is still there.
