# Why a request of a command fails.
command: the command or its manifest
prints: 'The command prints: {line}'
exists: '{kind} {name} already exists, so it cannot be created again.'
invalid: '{kind} {name} is invalid: {message}'
immutable: 'This field cannot be changed, so {kind} {name} has to be recreated: {message}'
unknownField: A {kind} has no field {field}. Check its spelling and its indentation.
noContainer: 'Pod {name} has no container {container}. Its containers are: {containers}.'
noProgram: The container of Pod {name} has no program {program}.
twoBudgets: 'More than one PodDisruptionBudget selects Pod {name}, so it cannot be evicted: {budgets}.'
budget: Pod {name} cannot be evicted because {budget} allows no disruption.
noDisruptions: '{budget} requires {desired} healthy Pods and has {healthy}, so none can be evicted.'
noKind: The API server does not serve the kind {kind} in {version}. Either the apiVersion or the kind is wrong, or its CustomResourceDefinition is not installed.
noType: The API server has no resource type {type}.
rejected: 'kubectl itself rejects the command: {line}'
