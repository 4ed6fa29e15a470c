# A limit of the lab, which is not a mistake of the user.
notSimulated: 'This is a limit of the lab, which does not simulate {subject}. {alternative}'
notSimulatedWithoutAlternative: 'This is a limit of the lab, which does not simulate {subject}. Skip this step, or use a real cluster for it.'
lab: the simulator
reported: The controller of {object} reports that it uses something that is not simulated.
