# English text for the app: its home screen, actions, help, tutorial, components view and dashboard.
#
# To add a language, copy this file, name the copy after the language's ISO 639-1 code (for example, ja.yaml), and translate the
# values. Keep the keys and the {placeholders} unchanged. Where English has the plural forms `one` and `other`, use the forms that
# your language needs (such as `few` and `many`, or only `other`). Run `npm test -- locales` to find missing keys.

# The name of this language, in this language.
language: English

# Prompts and messages that every screen uses.
app:
  lines: 'lines {first}-{last} of {count}'
  menu: Menu
  close: Close
  'yes': 'Yes'
  cancel: Cancel
  confirm: Confirm
  moreLines:
    one: '{count} more line'
    other: '{count} more lines'
  tooSmall: 'The window is too small. Resize it to at least {columns} columns and {rows} rows.'
  saveChanges: Save your changes?  y Yes  n No  Esc Cancel
  quitUnsaved: Quit and discard the unsaved changes in the editor?
  canceled: Canceled.
  copy:
    copied: Copied.
    sent: If pasting fails, turn off the mouse ({menuKey} m) and select the text.
    failed: Not copied. Hold Shift, select the text, and use your terminal's Copy.
  inputMethod: With the Korean input method, press Enter after the letter
  creatingCluster: Creating the cluster (first use only)...
  waitingForLock: 'Waiting for process {pid} on {host}, which is using the lab''s data...'
  mouseOn: 'The mouse is on: click, scroll, and drag to copy.'
  mouseOff: The mouse is off. Your terminal now handles selecting and pasting.
  about: About
  search: 'Search:'
  minutes: '{count} min'
  noAction: '{menuKey} {letter} has no action on this screen.'
  quitExam: The timer of the exam keeps running while the app is closed. Quit anyway?
  searchKey: Press / to search
  working: 'Working...'
  opening: 'Opening...'

# The home screen.
home:
  day: Day {n}
  openExam: Continue the exam
  examTask: Continue at task {n} of {of}
  paused: 'paused with {time} left'
  over: time is up
  sandboxInExam: The sandbox is not available during an exam.
  tutorialInExam: Tutorials are not available during an exam.
  gradeExam: See the result of the exam
  examOver: The time ran out. Press Enter to have the exam graded.
  waits:
    tomorrow: tomorrow
    from: 'from {time}'
    day: It would not count today, so it opens tomorrow.
    solution: 'You have seen its solution, so it opens at {time}. Then try it on your own.'
  experience:
    new:
      label: New to Kubernetes
    some:
      label: Some experience
  examIn:
    one: Exam tomorrow
    other: 'Exam in {count} days'
  examToday: Exam today
  today: Today
  toGo: '{count} min left'
  repairs:
    title: Lost tasks of your last exam
    about: Opens the exam's result, where you can repair any of its tasks.
  minutes: '{count} min'
  timeUsed: daily time done
  optional: 'optional, {count} min'
  incidentLevel: 'Repair a broken cluster ({level} level)'
  kinds:
    tutorial: Tutorial
    drill: Drills
    lab: Lab
    incident: Lab
    exam: Exam
    page: Docs
    test: Test
    retest: Retest
    repair: Repair
    home: Home
  states:
    in-progress: in progress
    copied: with the solution
    unsolved: not solved
    lost-test: '{points} of 100'
    repaired: '{points} of 100, repaired'
    missed-mistake: had a mistake
    skipped: skipped
    withdrawn: withdrawn
    abandoned: not counted
  when:
    today: today
    yesterday: yesterday
    earlier: '{days} days ago'
  # Why an item is in today's list, or how it ended.
  causes:
    new-lab: 'You have not tried this lab yet.'
    first-test: 'This test shows whether you need a lab on its skill.'
    sprint-record: A sprint builds the speed that the exam requires. Your record is {record}.
    slip-habit: '{slip} is one of your slips. {habit}'
    untested-skill: This lab practices "{skill}".
    weak-skill: 'The skill "{skill}" is at {strength}%.'
    missing-domain: 'Your estimate needs a test in {domain}.'
    failed-lab: You tried this task {when} but did not solve it on your own.
    copied-lab: You solved this lab with the solution {when}. Now try it on your own.
    practiced-skill: 'You practiced "{skill}" {when}. A test shows whether you can do it without help.'
    due-lab: You solved this lab {when}, and it is due for review.
    retest: You lost points on such a task {when}. This retest shows whether you can do it now.
    new-subject: 'This task on "{skill}" is new to you. As in the exam, look up what you need.'
    unmet-topic: 'You have not met this part of "{skill}" yet. As in the exam, look up what you need.'
    skipped-task: You skipped this task {when}. Now you can solve it with hints.
    offered-tutorial: 'If "{skill}" is new to you, this tutorial teaches it. You can leave it out.'
    missed-mistake: The answer that you submitted had a mistake.
    due-skill: 'You solved a test of "{skill}" {when}, and it is due again.'
    lost-points: You lost {lost} of {weight} points on this task in your last exam.
    early-review: No lab on your topics so far is new or due. This one is due next.
    new-drills: Short, timed tasks build the speed that the exam requires.
    due-drills: These drills are due for review.
    incident: As in the exam, you have to find the cause without knowing the topic.
    mock-exam: Take it in one sitting. Exams count most toward your estimate.
    check-in: Your exam is near. Go through the checklist for the check-in.
    placement: One short task in each domain shows where to start.
    unfinished-drills: Skipped drills do not count. You have solved {solved} of the {needed} that complete this item.
    abandoned: You ended this exam at its start, so it does not count toward your estimate.
    done: Done.
    unsolved: Not solved.
    final-check: Verify a finished answer, as in the last minutes of the exam.
    exam-slips: Finished answers lost points in your last exam. Practice finding such mistakes.
    lost-test: You scored {points} of 100.
    skipped: You skipped it at no cost.
    withdrawn: You have withdrawn this result.
    copied: Solved with the solution. It returns tomorrow.
    in-progress: In progress. Press Enter to continue.
    exam-technique: Learn how the remote desktop works, and when to use the exam simulator.
    warm-up: Your exam is today. Warm up with a few commands, and start nothing new.
    omitted-items:
      one: You left out {count} requirement. Practice comparing an answer with its task.
      other: You left out {count} requirements. Practice comparing an answer with its task.
    unit-test: 'You finished a tutorial on "{skill}" {when}. A test shows what you have retained.'
    skipped-unit-test: 'You skipped a tutorial on "{skill}" {when}. A test shows whether you need it.'
    untaught-test: This lab teaches what a test of "{skill}" needs.
    missed-drills: You missed these drills last time.
  domains:
    cluster-architecture: Cluster Architecture
    workloads-scheduling: Workloads & Scheduling
    services-networking: Services & Networking
    storage: Storage
    troubleshooting: Troubleshooting
  tomorrow: Tomorrow
  done: '{count} done'
  more: '{count} more'
  nothingPlanned: Nothing is planned.
  dayDone: Day {n} is done
  dayOver: Day {n} is over
  goodLuck: Good luck in your exam
  tutorialCount: '{count} of {total} tutorials finished'
  tutorialCountWithSkipped: '{count} of {total} tutorials finished, {skipped} skipped'
  facts:
    slip: '"{slip}" is no longer a slip.'
    sprint: 'New sprint record: {speed}.'
  mock: mock
  newDate: Set a new exam date
  examPassed: Your exam date has passed

# What a day or a task has gained, such as "new → 100".
gains:
  title: Gained today
  legend:
    alone: gained alone
    withHelp: with help
  from:
    new: new
    helped: helped
  to:
    tutorial: done
    retest: retest {weekday}
    repair: repaired
    solvedWithHelp: with help

# The settings, and the questions of the first start.
settings:
  fields:
    experience:
      label: Experience
      about: Beginners start with the tutorials, and everyone else with a short first exam.
    examDate:
      label: Exam date
      about: Type the date of your exam, or leave it empty. Mock exams are scheduled before it. Today is {today}.
    kubernetes:
      label: Kubernetes version
      about: Choose the version of your exam. The Linux Foundation's FAQ names it. In December 2026, it was v1.37. An open task, a running exam and the sandbox keep their version. https://docs.linuxfoundation.org/tc-docs/certification/faq-cka-ckad-cks
    minutes:
      label: Minutes per day
      about: Type how long you want to practice each day. An exam, or the first tutorial or lab of a day, can take longer.
    language:
      label: Language
      about: The language of the app and the tutorials. Tasks, fixed hints, explanations and the bodies of documentation pages stay in English.
    marks:
      label: Marks and lines
      about: Select plain ASCII if your font or terminal draws marks and lines badly, or too wide.
  datePlaceholder: YYYY-MM-DD (optional)
  invalidDate: Enter a valid date as YYYY-MM-DD, such as {example}, or leave it empty.
  pastDate: The exam date is in the past. Today is {today}.
  invalidMinutes: Enter a whole number of minutes from {minimum} to {maximum}.
  saved: Your settings are saved.
  options:
    new: New to Kubernetes
    some: Some experience
    default: Default ({version})
    unicode: Unicode
    ascii: Plain ASCII
    exam-soon: Exam soon

# The details of the estimate, and the output of `cka-lab progress` and `cka-lab readiness`.
progress:
  levels: 'Skills: {proven} proven, {practiced} practiced, {learned} learned, {notYet} not yet.'
  needs:
    tutorials: 'A score estimate follows the last tutorial. Tutorials so far: {count} of {needed}.'
    all: Take one test in each domain, or the first exam, to get an estimate.
    domains: 'To get an estimate, take a test in: {domains}.'
    level: Your earlier tasks were easy ones. Take tests to get an estimate.
  expected: 'Estimate: {expected} of 100 (probably {low} to {high}). The pass mark is {pass}.'
  weakest: 'Weakest skill: {skill} ({strength}%).'
  speed: Speed costs you about {points} points, more than any skill. Drills build speed.
  points: '{expected} of {weight}'
  untested: untested
  skillLegend: 'Learned: a tutorial, or a task with help. Practiced: a task on your own. Proven: full points in the latest test. ×: lost points. %: your expected score in a test of a skill that is not proven, cautious at first.'
  legend: 'expected score by day   ┄ pass mark ({pass})'
  mockExams: 'Mock exams: {dates}'
  examDate: 'Exam: {date}'
  noExamDate: No exam date is set.
  streak:
    one: 'Streak: {count} day (longest: {longest})'
    other: 'Streak: {count} days (longest: {longest})'
  lostStreak: 'Streak: none (longest: {longest})'
  noStreak: 'Streak: none yet'
  unseen:
    one: 'The estimate is based on {count} task of a test or an exam. Recent results and exams count most.'
    other: 'The estimate is based on {count} tasks of tests and exams. Recent results and exams count most.'
  skipped:
    one: This includes {count} exam task that you skipped, which counts as 0.
    other: This includes {count} exam tasks that you skipped, which count as 0.
  withdrawn:
    one: '{count} withdrawn result is left out.'
    other: '{count} withdrawn results are left out.'
  withWithdrawn: 'Otherwise, the estimate would be {expected}.'
  pace: You take {percent}% of the target time. At this pace, {reached}% of the exam fits in its 120 minutes.
  paceEnough: You take {percent}% of the target time. At this pace, all of the exam fits in its 120 minutes.
  uncalibrated: This estimate is not calibrated against real exam results.
  gaps:
    title: 'To be rated as likely to pass, you need:'
    tutorials: 'The remaining tutorials, or a mock exam.'
    exam-level-tasks: '{needed} tests or new exam tasks at exam level. You have {count}.'
    domains: 'A test in each of these domains: {domains}.'
    score: 'An estimate that is probably {needed} or more. Yours can be as low as {low}.'
    withdrawn: 'An estimate that is probably {needed} or more with your withdrawn results counted. That one can be as low as {low}.'
    exam-minutes: '{needed} minutes of timed exams, with mostly new tasks from several domains, in the last {days} days. You have {minutes}.'
    exam-score: 'A score of {needed} in your latest timed exam, also in its new tasks. You have {score}.'
  verdicts:
    early: It is too early to tell.
    not-ready: You are not ready yet.
    close: You are close to passing.
    on-track: You are on track.
    unconfirmed: A timed exam has not confirmed this yet.
    withdrawn: With your withdrawn results counted, a pass is not yet likely.
    ready: You are likely to pass.

# The parts that all results share, and the results of a round of drills and of a tutorial.
result:
  columns:
    time: Time
    target: Target
    extraKeys: Extra keys
    skipped: skipped
    points: Points
    practiced: practiced
  next: Next
  finished: Finished
  commands: Commands in this tutorial
  roundNumber: Round {n}
  withinTarget: '{inPar} within target'
  shorter: Shorter
  moreDrills:
    one: '{count} more drill (Tab)'
    other: '{count} more drills (Tab)'
  moreLines: '{count} more lines (Tab)'
  retryMissed: Repeat the missed drills ({count})
  round:
    passed: 'All solved in {time}'
    partial: '{done} of {attempted} solved in {time}'
    failed: None solved
    skipped: Skipped at no cost
    none: Practiced with the solution
  verdicts:
    passed: 'Solved in {time}'
    best: 'Solved in {time}, your best time'
    partial: 'Partly solved in {time}'
    failed: 'Not solved in {time}'
    skipped: Skipped
  underTarget: '{time} under the target'
  overTarget: '{time} over the target'
  faster: '{time} faster than before, and {toTarget}'
  notes:
    seen: Seen before, so the estimate is unchanged
    retry: A retry does not count as progress
    solution: With the solution
  estimate:
    first: 'Your first estimate is {after}'
    same: 'Estimate {after}, unchanged'
    changed: 'Estimate {before} → {after}'
  finish: Finish this task from where you stopped
  startLab: Start this task as a lab
  reread: 'Read the tutorial: {title}'
  lesson: 'New to you? Learn it: {title}'
  dayDone: Today's list is done
  leftToday: '{count} min left today'
  noHint: No mistake was found so far. Finish the task as a lab to get hints.
  showAll: '{key} Show all'
  inEditor: '{time} in the editor'
  skippedTutorial: Challenge passed, tutorial skipped
  finishedIn: 'Finished in {time}'
  exam:
    verdicts:
      passed:
        one: 'Passed by {count} point'
        other: 'Passed by {count} points'
      failed:
        one: 'Not passed: {count} point short'
        other: 'Not passed: {count} points short'
      set: points in this set
      none: points in your first exam
    solved: '{count} of {total} tasks solved in {minutes} min'
    taskCount:
      one: '{count} task'
      other: '{count} tasks'
    wonBack: '{count} lost before, now solved'
    skipped: You did not attempt this task, so it counts as 0.
    noSolution: The report has no solution for this task. Start it as a lab to see one.
    about: '{title} (task {n})'
  gains:
    first: 'Your first solved lab'
    firstUnaided: 'Your first solved lab, without hints'
    wonBack: You can now do this without help
    repaired: Repaired. The exam's score stays
    repairedTest: Repaired. The test's score stays
    unaided: 'Without hints'
  failedMark: '! failed'
  dayOver: 'Nothing else is planned for today'
  dayOpen: Back to today's list
  repairs:
    count: '{repaired} of {total} repaired'
    done: Every lost task is repaired
    end: The skipped tasks stay in the exam's report
  missedPredictions: 'Missed predictions'

# The estimated score.

# The careless mistakes that recur. src/practice/labs/slips.ts has their English titles and habits.
slips:
  title: Your slips
  times: '{count} times'
  share: '{count} times in your last {answers} answers'
  points: '{count}% of the points'
  today: Today
  sprint: Sprint
  ordinals: second third fourth fifth sixth seventh eighth ninth tenth
  recurring: '{slip}, for the {ordinal} time'
  frequent: '{slip}, {count} times recently'
  cleared: 'No longer among your slips: {slips}.'
  # Results are saved with these keys and their placeholders.
  sentences:
    namespace: '{subject} was in namespace {found}, but it belongs in {expected}.'
    notFound: The command looked in namespace {found}, and not in {wanted}.
    noNamespace: The command had no `-n {wanted}`.
    instead: Your change went to {found}, and not to {expected}.
    otherTask: Your change to {target} went to {host}, which belongs to task {task}.
    used: You used {found} instead of {expected}.
    field: '{subject} had {found} in {field}, but the task asked for {expected}.'
    missing: '{subject} lacked a value for {field}.'
    differs: '{subject} differed from the task.'
    empty: '{subject} was empty.'
    unwanted: '{subject} was changed, although the task did not ask for it.'
    created: '{subject} was created, although the task did not ask for it.'
    deleted: '{subject} was deleted, although the task did not ask for it.'
    finding: 'Expected: {expected}. Found: {found}.'
    error: 'The command failed: {error}'
    dryRun: The command was only a dry run.
    notApplied: You saved {file}, but did not apply it.
    notRestarted: You changed {subject}, but did not restart what reads it.
    omitted: 'You left out item {number}: {item}'

# The map of skills, and the detail of one skill.
map:
  title: Skills
  domains: Domains
  cells:
    notYet: not yet
    learned: learned
    practiced: practiced
    proven: proven
    lostPoints: lost points
  drills:
    one: '{count} short, timed task'
    other: '{count} short, timed tasks'
  set: Five new tasks, timed
  test: A new task, without help
  moreLabs:
    one: '{count} more lab'
    other: '{count} more labs'
  advice:
    set: These tasks can prove the skill, but do not change your estimate.
    tutorial: Start with the tutorial.
    lab: Next, solve a lab on your own.
    test: 'Next, take a test. It counts toward your estimate.'
    lostPoints: Your last test lost points. Solve a lab, and then take another test.
    passed: 'You had full points in your latest test of this skill.'
    repair: Next, solve the task that lost points. A retest follows.
    retest: Solve the retest to show that you can do it now.
  noTest: No test of this skill fits what you have learned so far.

losses:
  title: Open losses
  repair: repair next
  retestDue: retest is due
  noTime: no retest before the exam
  more: '{count} more. The skills on the home screen have all of them.'
  sameItem: This retest lost points on the same item as before.
  sameSubject: This retest lost points too.
  returns: If you repair it today, it can be retested from {date}.
  retestFrom: retest from {date}
  noRetest: This release has no task that can retest this one.

# A beginner's course on the home screen.
course:
  title: Course
  earlier: Earlier tutorials
  count: '{count} of {total}'
  next: next
  withHelp: with help
  testDue: test due
  testOn: test {weekday}
  more: '{count} more: {titles}'
  end:
    verdict: You have finished the course
    learned: Your skills
    levels: '{proven} proven, {practiced} practiced, {learned} learned'
    outlook: From now on, Today has tests, labs on your weakest skills, and timed exams. Your estimate appears once each domain has a test.

# The questions of the first start.
firstStart:
  intro: Practice for the Certified Kubernetes Administrator exam.
  facts: '{count} skills · simulated Kubernetes v{version}'
  position: '{n} of {of}'
  questions:
    experience: Where do you want to begin?
    examDate: When is your exam?
    minutes: How many minutes a day?
  experience:
    new: A {tutorial}-minute tutorial
    some: 'A {placement}-minute first exam'
  shortage: Time is short, so the plan cannot include everything.
  advice: That would take {count} minutes a day.

dates:
  months: Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec
  weekdays: Mon Tue Wed Thu Fri Sat Sun
  monthDay: '{month} {day}'

# The short names of the skills in labs/skills.yaml, with at most 24 columns.
skillNames:
  inspect-resources: Objects and events
  pod-failures: Failing Pods
  kubelet: kubelet
  node-health: Hosts and runtimes
  apiserver: API server
  etcd: etcd
  scheduler-controllers: Scheduler, controllers
  certificates: Certificates
  resource-usage: Resource usage
  output-formats: JSONPath and sorting
  container-logs: Container logs
  crictl: crictl
  service-failures: Failing Services
  dns-failures: Failing DNS
  node-networking: kube-proxy and CNI
  rbac: Roles and bindings
  service-accounts: ServiceAccounts
  kubeconfig: Users and kubeconfig
  host-preparation: Host preparation
  kubeadm: kubeadm
  static-pods: Static Pods
  cluster-upgrade: Cluster upgrades
  node-maintenance: Cordon and drain
  etcd-backup: etcd backup
  high-availability: High availability
  helm: Helm
  kustomize: Kustomize
  extension-interfaces: CNI, CSI and CRI
  crds: CRDs and operators
  api-discovery: kubectl explain
  pod-connectivity: Pod connectivity
  network-policies: Ingress policies
  egress-policies: Egress policies
  services: ClusterIP Services
  external-services: NodePort, LoadBalancer
  endpoints: Endpoints
  gateways: Gateways
  http-routes: HTTPRoutes
  ingress: Ingress
  coredns: CoreDNS
  service-dns: Service and Pod DNS
  deployments: Deployments
  rollouts: Rollouts
  configmaps: ConfigMaps
  secrets: Secrets
  autoscaling: Autoscaling
  pods: Pods and sidecars
  manifests: Manifests
  probes: Probes
  jobs: Jobs and CronJobs
  daemonsets-statefulsets: DaemonSets, StatefulSets
  resources: Requests and quotas
  pod-placement: Affinity and priority
  taints: Taints and tolerations
  pod-security: Pod security
  storage-classes: StorageClasses
  volumes: Volumes and mounts
  access-modes: Access modes
  reclaim-policies: Reclaim policies
  persistent-volumes: PVs and PVCs

# An exam's results, in the app and in `cka-lab exam report`.
report:
  wrongHost:
    host: '{host}, the host of task {task}'
    node: '{host}, a node of task {task}'
    created: You created {targets} on {place}.
    changed: You changed {targets} on {place}.
    deleted: You deleted {targets} on {place}.
    right: The host of this task is {host}.
    warning: The real exam gives no such warning.
  passed: '{score} of 100 points: passed ({pass} to pass)'
  notPassed: '{score} of 100 points: not passed ({pass} to pass)'
  startingLevel: '{score} of 100 points'
  time: time {time} of {duration}
  change: '{change} compared with your previous exam'
  started: started {at}, seed {seed}
  lateWork: The changes that you made after the time was up did not count.
  hard: A hard exam that is not passed changes neither your estimate nor your recent exam.
  hardPassed: A passed hard exam counts as your recent exam, and never lowers your estimate.
  allSeen: You had seen every task before, so this exam does not affect your estimate.
  someSeen: You had seen {seen} of the {total} tasks before. You earned {score}% of the other tasks' points.
  pointsOf: '{earned} of {weight}'
  task:
    title: 'Task {n}: {title}'
    points: '{earned} of {weight} points'
    time: '{time} (target {minutes}:00)'
    neverOpened: never opened
    notAttempted: not attempted
    repaired: repaired
    hosts: on {hosts}
    seen: seen before
    withdrawn: withdrawn from the estimate
  marks:
    seen: (seen)
    withdrawn: (withdrawn)
  statuses:
    passed: passed
    failed: failed
    not scored: not scored
  columns:
    docs: Docs
    domain: Domain
    points: Points
    share: Share
    check: Check
    result: Result
    expected: Expected
    found: Found
    why: Why
    date: Date
    exam: Exam
    time: Time
  tasks: Tasks
  solution: Solution
  notes: Your notes
  analysis: Analysis
  mistakes: Mistakes to avoid
  changes: Changes to this exam
  next: Practice next
  showSolutions: Run `cka-lab exam report {number} --solutions` to see the solutions of your unsolved tasks.
  repairTasks: Run `cka-lab exam repair {number}` to open the next task that lost points.
  findMistakes: Run `cka-lab exam report` to also find the mistakes in your unsolved tasks.
  scoreLevel: '{score} of 100'
  scorePassed: '{score} of 100, passed'
  scoreNotPassed: '{score} of 100, not passed'
  practice: '{title} (with pauses)'
  previous: Previous exams

# The screen with a task and its terminals.
work:
  below: '{count} more below'
  closeBusy: Close this terminal and stop the running command?
  exited: 'The last shell exited, so this is a new one. {backKey} goes back.'
  changedSinceQuestion: Nothing was changed, because another window has opened or closed work.
  replaced: The cluster was replaced in another window, so this terminal was closed.
  sandbox: >-
    Use this cluster to experiment. Your changes are saved and are not graded. Run `ssh node01` to connect to a node. To
    reset the cluster, press {menuKey} r.
  resetSandbox: Delete the sandbox cluster and its files, and create a new one?
  newSandbox: The sandbox has a new cluster.
  placeholdersOn: Placeholders are on. Unknown images run as a generic web server.
  placeholdersOff: Placeholders are off. Unknown images cannot be pulled.
  labels:
    test: 'TEST'
    finalCheck: FINAL CHECK
    exam: 'EXAM'
    drills: 'DRILLS'
    sprint: SPRINT
    tutorial: 'TUTORIAL'
    scenario: 'SCENARIO'
    sandbox: 'SANDBOX'
    lab: LAB
    live: Live
  notes:
    task: 'Task'
    more: 'More'
    unzoom: 'Unzoom'
    scroll: Scroll
    wholeTask: Whole task
    enlarge: Enlarge
  whyAgain: Run the command, or press {hintKey} for the next step.
  above:
    one: '{count} line above'
    other: '{count} lines above'
  keys: In the app, F2 checks your work, {hintKey} gives a hint, {helpKey} lists all keys, and {menuKey} opens the menu.

objects:
  none: 'The objects that the task names appear here once they exist.'
  unavailable: 'The API server cannot list the objects.'
  ready: '{ready}/{count} ready'
  complete: '{done}/{count} complete'
  endpointReady: 'ready'
  notReady: 'not ready'
  keys:
    one: '{count} key'
    other: '{count} keys'
  selects:
    one: 'selects {count} Pod'
    other: 'selects {count} Pods'
  noneOwn: 'Your workloads, Services and other objects appear here once you create them.'

# Scenarios, and labs that have steps.
steps:
  warning: 'Warning: {warning}'
  needs: 'This scenario needs the following, which cka-lab does not simulate:'
  problem: 'Setup: {file}: {reason}.'
  problemAt: 'Setup: {file}, line {line}: {reason}.'
  checkLimits: 'The check may fail even if your solution is correct, because cka-lab does not simulate:'
  intro: Introduction
  finished: Finished
  done: You have reached the end of this scenario.
  folded: ({hintKey} to unfold)
  opening: Preparing the next step...
  skip: Skip this step? Later steps may depend on it.
  noHints: This page has no more hints.
  setupFailed: The setup reported errors. Press {helpKey} to see them.
  continued: Continuing where you left off. Press {menuKey} r to start over.
  preflight: You can start anyway. If a step cannot pass, press {menuKey} k to skip it.
  course:
    note: '{count} of {total} completed'
    completed: completed
    open: in progress
    invalid: invalid

# Questions and messages about labs.
test:
  submit: 'The cluster is graded once, as it is now.'
  end: 'End the test "{title}"? It is graded as it is.'
  endForExam: 'Have the test "{title}" graded as it is, and start a {minutes}-minute exam?'
  noHelpCommand: A test is in progress. Run `cka-lab submit` to have it graded, and then continue it as a lab.
  none: 'No test is in progress. Run `cka-lab check` to check your work.'
  submitTitle: 'Submit?'
  keepWorking: 'Keep working'
  introTitle: 'Your first test'
  intro: 'A test is a new task with Docs, but without checks or hints. F2 submits it once, and it counts toward your estimate. Afterward, you can finish it as a lab.'

dispute:
  withdraw: 'Withdraw this result and save a bug report in your home directory?'
  save: 'Save a bug report in your home directory?'
  restore: 'You have withdrawn this result. Restore it?'
  withdrawn: 'Withdrawn. Saved ~/{name}'
  saved: 'Saved ~/{name}'
  restored: 'The result is restored.'

lab:
  nothingOpen: 'No lab or exam is in progress.'
  hintOf: 'Hint {number} of {total}'
  or: 'or'
  connect: 'Connect with {commands}; sudo needs no password.'
  namespace: 'Namespace: `{namespace}`'
  commands:
    usage: 'Usage: cka-lab COMMAND'
    check: 'check your work'
    submit: 'grade the test'
    hint: 'show the next hint'
    task: 'show the whole task'
    next: 'start the recommended lab'
    reset: 'start the lab again'
    review: 'show the result, or go back: review [--retry COMMAND_NUMBER]'
    reviewUsage: 'in the app, run `cka-lab review`, or `cka-lab review --retry NUMBER`'
    outside: Run this outside the app.
    onlyInLab: '{name} is not available on this screen'
    why: 'explain a failure: why [KIND/NAME [-n NAMESPACE] | -- COMMAND]'
    more: 'Press {menuKey} for more actions. Other commands run outside the app.'
    unknown: '"{name}" is not available in the app'
    noArguments: '{name} takes no arguments in the app'
    noLab: 'No lab is in progress. Run `cka-lab next` to start one.'
    solved: '{points} of 100 points: solved'
  preparing: 'Preparing "{title}"...'
  setupFailed: A step of the lab's setup failed
  checking: Checking...
  start: 'Start "{title}"?'
  reset: Reset this lab and discard your work?
  restart: 'Restart "{title}" and discard your work?'
  switch: 'Discard your work in "{title}" and switch labs?'
  stop: 'End "{title}" and discard your work?'
  unsolved: Solve this lab first, or press {backKey} to choose another lab.
  inExam: Labs are not available during an exam.
  status:
    solved: Solved
    recovering: Solved. The cluster needs time to catch up.
    broken: Solved earlier, but it no longer passes.
    constraint: All items pass, but a constraint fails.
  paused: 'paused'
  findingHint: 'Looking for a hint...'
  knowsSolution: You saw the solution recently, so this counts as solved with it.
  findingCause: 'Looking for the cause...'
  preparingSolution: 'Preparing the solution...'

check:
  passed: 'passed'
  failed: 'failed'
  notScored: 'not scored'
  expected: 'Expected:'
  found: 'Found:'
  why: 'Why it matters:'
  output: 'Output:'
  more: 'and {count} more'
  deferred: 'This condition is met. It is scored once another check passes.'
  concealed:
    one: '{count} more requirement, which would reveal the cause'
    other: '{count} more requirements, which would reveal the cause'
  concealedInReview:
    one: '{count} check has never passed. `cka-lab check` shows the symptoms.'
    other: '{count} checks have never passed. `cka-lab check` shows the symptoms.'
  sameAsAbove: 'It fails for the same reason as a check above.'
  sameReason:
    one: '{count} more fails for the same reason'
    other: '{count} more fail for the same reason'
  item: 'Item {number}'
  deferredTitle: '{title} (scored once another check passes)'
  total: '{points} of 100 points'
  step:
    passed: 'Step {n} of {of} passed.'
    unchecked: 'Step {n} of {of} has no check and is complete.'
    failed: 'Step {n} of {of} failed{reason}.'
  count: '{passed} of {count}'
  heading: 'Checks'
  others:
    one: '{count} other check'
    other: '{count} other checks'
  othersDeferred:
    one: '{count} other check is scored once one of these passes'
    other: '{count} other checks are scored once one of these passes'
  constraints: Constraints
  afterItems:
    one: after item {items}
    other: after items {items}

# The review of an attempt.
# Each kind completes the sentences `first` and `further`.
sideEffects:
  first: 'Solved, but {text}.'
  further: 'Also, {text}.'
  latent: '{text} after the next restart of its Pods'
  kinds:
    active: '{name} is no longer running on {scope}'
    enabled: '{name} no longer starts when {scope} boots'
    component: '{name} is no longer running on {scope}'
    api: 'the API server no longer responds'
    ready: 'node {scope} is no longer Ready'
    schedulable: 'node {scope} is no longer schedulable'
    workload: '{objectKind} {name} in namespace {scope} has no ready Pod'
    service: 'Service {name} in namespace {scope} has no ready endpoint'
    dns: 'the cluster DNS fails for Pods in a new namespace'
    defaultClass: 'the cluster no longer has a default StorageClass'
    deleted: '{objectKind} {name} in namespace {scope} no longer exists'

walkthrough:
  start: The steps begin at the starting state of the task.
  ownShell: Type the lines after base$ in `cka-lab shell`.
  docs: 'On {site}, search for "{search}", and open "{title}".'
  docsSection: 'On {site}, search for "{search}", open "{title}", and go to "{section}".'
  apiServerOutage: In a test, an exam or a real cluster, the API server is down for up to a minute after this edit.
  docsSamePage: 'On the same page, also see "{section}".'
  wait:
    one: Wait about {count} second.
    other: Wait about {count} seconds.
  copy: Copy the {name} from your own output.
  reveal: The next step shows part of the answer, so this attempt will not count as practiced. Show it?

alternatives:
  mistakes: 'You lose points if:'
  solutions: Other solutions

review:
  examTitle: 'Task {task}: {title} ({exam})'
  step:
    save: '(saved {line})'
    files: '(changed {line} in the working directory)'
    background: '(background job)'
    client: '(API client: {line})'
    continued: '(continued) {line}'
  headline:
    time: '{time} (target {target})'
    commands:
      one: '{count} command'
      other: '{count} commands'
    failed: '{count} failed'
    slips:
      one: '{count} slip'
      other: '{count} slips'
    check:
      one: '{count} check'
      other: '{count} checks'
    hint:
      one: '{count} hint'
      other: '{count} hints'
    why:
      one: 'why once'
      other: 'why {count} times'
    solution: 'solution viewed'
    inProgress: 'in progress'
    retry: 'retry of attempt {attempt} from command {command}'
    noScore: 'No score'
    share: "{points}% of the task's points"
  columns:
    time: 'time'
    host: 'host'
    command: 'command'
    points: 'points'
    share: '%'
  note:
    broke: 'Stopped passing: {title}'
    passed: 'Started to pass: {title}'
    failed: 'Failed with exit status {status}.'
    interrupted: 'Interrupted, or still running.'
    shorter: 'Shorter: {line} (drill {drill})'
    request: 'Afterward, at {time}: {request}.'
    start: 'Host: {host}. Time: {time}.'
    end: 'Duration: {duration}. Exit status: {status}.'
    score: 'Afterward: {score}.'
    input: 'Standard input'
  request:
    check: 'a check'
    hint: 'a hint'
    why: 'why'
    solution: 'the solution'
    after: '{time}: {request}, after command {number}.'
    first: '{time}: {request}, before any command.'
  outcome:
    passed: 'passed'
    passedWith: 'passed with command {command}'
    intact: 'passed the whole time'
    broken: 'broken by command {command}'
    neverReached: 'never passed'
    failed: 'failed'
    unknown: 'not graded'
  finding: 'Expected: {expected}. Found: {found}'
  time: '{total} in total: {other} reading and typing, {editor} editor, {docs} documentation, {commands} running commands.'
  pause: 'Longest pause: {duration}, before command {before}.'
  fault:
    evidence: 'evidence first shown at {time} (command {command})'
    noEvidence: 'no evidence recognized in your output'
    repair: 'repaired at {time} (command {command})'
    later: '{duration} later'
    noRepair: 'no repair confirmed'
    shortest: 'The shortest way to find it:'
  item:
    slip: '{kind} in command {command}. {message}'
    failed: 'Command {number}, exit status {status}: {line}'
    shorter: 'Command {command}: {line} (drill {drill})'
  section:
    items: 'Task'
    checks: 'Checks'
    requests: 'Checks and help that you requested'
    faults: 'Faults'
    slips: 'Slips'
    failed: 'Failed commands'
    shorter: 'Shorter commands'
    time: 'Time'
  progress: 'Grading state {n} of {of}...'
  command: 'Command {number}'
  earlierCommands: These commands have already run. Their output was not recorded.
  commands: Your commands

# Sentences that src/practice produces in English, because they are saved or are part of `--json`. The app recognizes them
# by this text, so it must match the source code.
sentences:
  needsVim: 'This lesson needs vim. To install it, run: {command}'
  updated: 'cka-lab was updated and must be restarted. Your work is saved.'
  finding: 'Expected: {expected}. Found: {found}.'
  otherNamespace: 'It failed, and then worked in namespace {namespace}.'
  otherHost: 'It failed on {first}, and then worked on {second}.'
  unverified: 'No command checked the result of this last change, and the task was not complete.'
  recordTruncated: 'The record reached its size limit, so later commands and scores are missing.'
  recordOfOtherVersion: 'Another version of cka-lab recorded this attempt, so it cannot be graded again or retried.'
  recordIncomplete: 'The record is incomplete, so some commands may be missing.'
  rescored: "This is the recorded score. The commands and checks below are scored by today's rules."
  statesMissing: 'Some states of this attempt were not saved, so their scores are missing.'
  cannotRetry: 'Cannot retry attempt {id}, because another version of cka-lab recorded it.'
  cannotRetryCommand: 'Cannot retry from command {command}, because its state was not saved.'
  noReviewsInExam: 'Reviews are not available during an exam.'
  taskOmitted: 'Task {n} was omitted: {lab} is not available, and there is no other {domains} lab to replace it.'
  taskReplaced: 'Task {n} is "{title}" instead of {lab}, which is not available.'
  examShort: 'The available labs fill only {filled} of the exam''s {minutes} minutes.'
  oneLabMatches: 'You requested {tasks} tasks, but only 1 lab matches your selection.'
  fewLabsMatch: 'You requested {tasks} tasks, but only {labs} labs match your selection.'
  fewMinutes: 'You requested {minutes} minutes, but the matching labs fill only {filled}.'
  fewTopicTasks: 'This topic has too few different tasks, so the set has only {tasks}.'
  seenTopicTasks: 'You have seen {tasks} of these tasks before, apart from their names and values.'
  setOffer: 'For new tasks on this topic, run `cka-lab exam start {topic}`.'
  noGeneratedTasks: 'There are no generated tasks for {domains}.'
  noLabsForExam: 'No labs are available for this exam.'
  examInProgress: 'An exam is already in progress. Run `cka-lab exam status` to view it, `cka-lab exam finish` to finish it, or `cka-lab exam cancel` if you have not begun.'
  notInExam: 'An exam is in progress, so this command is not available. Run `cka-lab exam status` to view the exam, `cka-lab exam finish` to finish it, or `cka-lab exam cancel` if you have not begun.'
  examChanged: 'The exam was paused or finished in another window.'
  examPaused: 'The exam is paused. Run `cka-lab exam resume` to continue.'
  timeIsUp: 'Time is up. Run `cka-lab exam finish` to see your results.'
  taskClusterMissing: 'The saved cluster for task {n} was not found.'
  noMissedDrills: 'You have no missed drills. Run `cka-lab drill` for a mixed round.'
  tutorialBlocked: 'A lab or an exam is in progress. Finish or stop it before you open this tutorial.'
  otherCluster: 'Another cluster is in use. Run `cka-lab tutorial {id}` to continue the tutorial.'

editor:
  position: 'line {line} of {count}, column {column}'
  modified: '{name} (modified)'
  standIn: '{name} is not installed. This is the built-in editor: its keys are below.'
  taskKey: 'F1 or :Task'
  docsKey: 'F8 or :Docs'
  closeTask: 'F1 or :Task closes the task'
  adviceKeys: 'F8 Close'
  listKeys: 'Enter Open  / Search  F8 Close'
  pageKeys: 'Tab Next example  Enter Insert  Backspace All pages  F8 Close'

# The documentation.
docs:
  title: Docs
  noMatch: 'No page matches "{query}".'
  groups:
    task: 'For this task'
    kubectl: 'kubectl'
    cluster-architecture: 'Cluster Architecture, Installation & Configuration'
    workloads-scheduling: 'Workloads & Scheduling'
    services-networking: 'Services & Networking'
    storage: 'Storage'
    troubleshooting: 'Troubleshooting'
    tutorials: 'Tutorials'
  saved: 'Saved to {path}.'
  busy: The terminal is busy, so the commands were not pasted.
  tutorialTitle: 'Tutorial: {title}'
  closed: Press F8 to open the pages for this task.
  memorize: The real exam's documentation lacks this, so memorize it.
  closedSection: Closed in tests and exams, because the real exam's documentation lacks it.
  match: 'match {n} of {count}'

# The actions of the screens. The footer and the menu show `label`. The help page shows `help`, or else `label`.
actions:
  close:
    label: Close
  sections:
    home:
      label: Home
    labs:
      label: Labs
    drills:
      label: Drills
    tutorials:
      label: Tutorials
    exams:
      label: Exams
    sandbox:
      label: Sandbox
    previous:
      label: Go to the previous tab
    next:
      label: Go to the next tab
  open:
    label: Open
    help: Open the selected item
  start:
    label: Start
  select:
    label: Select
    help: Move the selection
  scroll:
    label: Scroll
  back:
    label: Back
    help: Go back
  home:
    label: Home
    help: Go to the home screen
  help:
    label: Help
    help: Show or hide this list of shortcuts
  quit:
    label: Quit
    help: Quit. Your work is saved
  docs:
    label: Docs
    help: Open the documentation
  describe:
    label: Describe
    help: 'Run `kubectl describe` on the selection'
  placeholders:
    label: Placeholders
    help: Turn on or off the placeholders for images that are not simulated
  resetSandbox:
    label: Reset
    help: Replace the sandbox with a new cluster of the same profile
  why:
    label: Hint
    help: Explain the last command that failed, or what is unhealthy
  steps:
    start:
      label: Start
      help: Start the scenario anyway
    check:
      label: Check
      help: Check the step, and continue if it passes
    next:
      label: Next
      help: Go to the next page
    previous:
      label: Previous
      help: Reread the previous page
    type:
      label: Type command
      help: Type the next numbered command into the terminal
    typePrevious:
      label: Type previous
      help: Type the previous numbered command into the terminal
    unfold:
      label: Unfold
      help: Unfold the next hint or solution
    fold:
      label: Fold
      help: Fold the hints and solutions again
    skip:
      label: Skip step
      help: Continue although the step has not passed
    course:
      label: Course
      help: Go to the list of scenarios
  tutorial:
    label: Tutorial
    help: Start or continue the tutorial
    next:
      label: 'Next: {title}'
    previous:
      label: Previous
      help: Go to the previous step
    skip:
      label: 'Skip {seconds} seconds'
    restart:
      label: Restart
      help: Restart this step or the whole tutorial
    finish:
      label: Finish
      help: Finish the tutorial and delete its objects
    testOut:
      label: I know this
      help: Go to the final challenge. Passing it skips the tutorial
    teachMe:
      label: Teach me
      help: Take the tutorial from its first step
    skipStep:
      label: 'Skip'
      help: 'Have this step completed for you'
    exit:
      label: 'End tutorial'
      help: 'Go to the list of tutorials. Your step is saved'
  settings:
    label: Settings
    save:
      label: Save
    change:
      label: Change
  labs:
    difficulty:
      label: Level
      help: 'Filter by level: `easy`, `exam`, or `hard`'
    state:
      label: State
      help: 'Filter by state: `new`, `open`, `tried`, `solved`, `due` for review, or `passed` on a real cluster'
    stop:
      label: End lab
      help: End the current lab
  dispute:
    label: Dispute
    help: Withdraw a result that you think is wrong and save a bug report, or restore the result
  lab:
    submit:
      label: Submit
      help: Have the test graded. The task then continues as a lab
    check:
      label: Check
      help: Check your work
    hint:
      label: Hint
      help: Show the next hint
    solution:
      label: Solution
      help: Show the solution, one step at a time
    skip:
      label: Skip
      help: Go to the next task that lost points in the exam
    nextStep:
      label: Next step
      help: Show the next step of the solution
    reset:
      label: 'Restart'
      help: Reset the lab to its starting state
    next:
      label: Next
      help: Go to the next item of today's list, after you solve this lab
    result:
      label: Result
      help: Show the checks and your commands, and retry from any of them
  drill:
    hint:
      label: Hint
      help: Show a hint. The drill then counts as missed
    next:
      label: Next drill
    finalCheck:
      label: Next
      help: Start another final check
    giveUp:
      label: Give up
      help: Continue with the next drill. The result shows the solution
    solution:
      label: Solution
      help: Give up and type the solution once. The drill returns later
    skip:
      label: Skip
      help: Continue without typing the solution
    end:
      label: End round
    retry:
      label: Retry missed
      help: Start a round of the drills that you missed
    again:
      label: Again
  drills:
    expand:
      label: Expand
      help: Show the drills of the selected group
    collapse:
      label: Collapse
      help: Hide the drills of the selected group
  work:
    scrollUp:
      label: Scroll
      help: Scroll the terminal
    scrollDown:
      label: Scroll down
    shrink:
      label: Shrink the task
    enlarge:
      label: Task size
      help: Enlarge the task
    wholeTask:
      label: Whole task
      help: 'Show the whole task, until the next command'
    newTab:
      label: New terminal
      help: Open another terminal in a tab
    closeTab:
      label: Close terminal
      help: Close this tab and stop its jobs
    selectTab:
      label: 'Terminal {number}'
    nextTab:
      label: Switch
      help: Go to the next terminal
    previousTab:
      label: Go to the previous terminal
    zoom:
      label: 'Zoom'
      help: 'Show only the terminal'
    unzoom:
      label: 'Unzoom'
    insert:
      label: 'Insert'
      help: 'Insert the next command of the help panel, or the next name of the task'
    insertPrevious:
      label: 'Insert the previous command or name'
    focus:
      label: Focus
      help: Move the focus to the next pane, to scroll it
    pageUp:
      label: Page up
      help: Scroll the panel or the terminal up
    pageDown:
      label: Page down
      help: Scroll the panel or the terminal down
  exam:
    number:
      label: Select a task by its number
    back:
      label: Back
      help: Return to the open task
    flag:
      label: Flag
      help: Flag or unflag the task for review
    unflag:
      label: Unflag
    done:
      label: 'Answered'
      help: Mark or unmark the task as answered. Unmarked tasks are also graded
    unmark:
      label: Unmark
    previous:
      label: Previous
      help: Go to the previous task
    next:
      label: Next
      help: Go to the next task
    tasks:
      label: Tasks
      help: Go to the task list
    notes:
      label: Notes
      help: Open your exam notes
    pause:
      label: Pause
      help: Pause the exam
    resume:
      label: Resume
    finish:
      label: Finish
      help: Finish the exam
    cancel:
      label: Cancel exam
      help: Discard the exam if you have not attempted a task
    topic:
      label: Toggle
      help: Select or deselect a topic. With no selection, all topics are included
    longer:
      label: Longer
      help: Increase the time limit and the number of tasks
    shorter:
      label: Shorter
      help: Decrease the time limit and the number of tasks
    practice:
      label: Allow pausing
  review:
    details:
      label: Open
      help: Show the whole command and its input
    retry:
      label: Retry from here
      help: Restore the cluster as it was before this command, and continue as a lab
  result:
    next:
      label: Next
      help: Start the selected row under Next
    restart:
      label: Restart
    analysis:
      label: Analysis
      help: Show the advice, the mistakes and your previous exams
    finish:
      label: Finish as a lab
    startLab:
      label: Start as a lab
    terminal:
      label: Terminal
      help: Return to the terminal
    commands:
      label: Commands
    checks:
      label: All checks
      help: Show the points and all findings of each check
    task:
      label: Your commands
      help: Open the result of the selected task
  map:
    skills:
      label: Skills
      help: List the skills by name
    move:
      label: Domain
    list:
      label: Exercises
      help: Choose an exercise for the skill
    today:
      label: Today
  firstStart:
    continue:
      label: Continue
    language:
      label: Language
  results:
    save:
      label: Save
      help: Save the report as a Markdown file
  parts:
    step:
      label: Step
      help: Select the previous or next step. PgUp and PgDn move by ten
    request:
      label: Request
      help: Select the previous or next request
    live:
      label: Live
      help: Follow live activity
    object:
      label: View object
      help: View the object that this step changed
    stop:
      label: 'Stop {part}'
    start:
      label: 'Start {part}'
    next:
      label: Next component
    previous:
      label: Previous component
    all:
      label: Show all steps
      help: Show minor steps, such as status updates
    fewer:
      label: Hide minor steps
    requests:
      label: 'Traffic'
      help: Show the network requests between containers
    components:
      label: Components
    dashboard:
      label: Dashboard
    objects:
      label: Objects
  pages:
    keep:
      label: Terminal
      help: Type in the terminal, and keep this page as a panel
    open:
      label: Open
      help: Open the selected page
    all:
      label: All pages
    nextMatch:
      label: Next match
    nextExample:
      label: Next example
    previousExample:
      label: Previous example
    insert:
      label: Insert at cursor
    copy:
      label: Copy
      help: Copy the selected example to the clipboard
    paste:
      label: Paste at prompt
    save:
      label: Save to file
      help: Save the selected manifest to a file in your home directory
  editor:
    save:
      label: Save
    exit:
      label: Exit
      help: Exit. You are prompted to save any changes
    cut:
      label: Cut
      help: Cut the line. Repeat to cut more lines
    paste:
      label: Paste
      help: Paste the cut lines
    undo:
      label: Undo
    move:
      label: Go to the start or end of the line, page, or file
  mouseOff:
    label: Mouse off
    help: Let your terminal handle the mouse
  mouseOn:
    label: Mouse on
    help: Click, scroll, and select text in the app
  clearSearch:
    label: Clear
    help: Clear the search and the filters
  search:
    label: Search
  endSearch:
    label: Done
    help: Stop typing, and keep the search
  practiceSlip:
    label: Practice
  startEarly:
    label: Start early
  live:
    label: Live
    help: Show pictures of the cluster that follow your commands
  hints:
    what:
      label: What differs
      help: Show the next hint
    cause:
      label: Cause
      help: Show the next hint
    repair:
      label: Repair
      help: Show the last hint
    next:
      label: Next hint
    whole:
      label: Whole hint
    goBack:
      label: Go back
      help: Return to the state that the hint names

# The help page.
help:
  modes: A lab ticks its items as you work, and checks, hints and the solution are free. A test has none of these, is graded once, and counts toward your estimate. Quitting the app pauses it.
  title: Keyboard shortcuts
  atPrompt: At the prompt
  menu: On every screen, {menuKey} opens a menu of the available actions. Function keys are optional.
  review: Beside each command are the points that it gained or lost. × marks a command that broke a check, and ! a slip or a failed command.
  home: 'The large number is your estimated exam score, out of 100. Each dot above a day is a gain: ● is a won retest, a subject that you first solved alone, or a new tutorial, and ○ is a repair, or a first solve with help. The solution gains nothing. Each cell is one skill: □ is learned, in a tutorial or with help, ◧ is practiced, in a task that you solved alone, and ■ is proven, with full points in its latest test. × has lost points. The × stays until you practice the skill, and after two failed tests until you solve one. While a beginner has tutorials left, the course replaces the cells and the estimate waits. Each row has a tutorial, its lab and its test. Your slips are the mistakes and the undone items that occurred in at least two recent tasks. Tab lists the skills, each with the lost tasks that you have yet to repair or retest. `cka-lab progress` explains the estimate.'
  steps: >-
    A command with a number such as [►1] can be typed for you. Review it, and press Enter to run it. Typing the next one
    replaces a command that you have not run. At the prompt, `cka-lab check` checks the step too.
  baseHost: >-
    The terminal starts on the host `base`, which has `kubectl` (alias `k`) and common shell tools. Run `ssh node01` to
    connect to a node, and `sudo -i` to become root.


    `vim`, `nano`, `kubectl edit`, and `less` use the programs installed on your computer, but work on the files of the
    simulated host. If no editor is installed, a built-in editor opens. In vim, run `:Task` to show the task, and `:Docs` to read the documentation. Press Ctrl-Z
    to suspend an editor, and run `fg` to return to it.
  examTask: >-
    The terminal starts on the host `base`, which has no Kubernetes tools. Connect to the host of the task with the
    `ssh` command shown above the task. Each task has a separate host and cluster. Switching tasks does not change the
    terminal: run `exit`, and then the next `ssh` command. `vim`, `nano`, and `kubectl edit` use the editor installed on
    your computer.
  notes: >-
    Your notes are saved automatically, shared by all tasks, and included in the exam report. Run `cka-lab exam notes`
    to print them.
  grading: Each task is graded in the state it was in when the exam ended. The results appear when grading is complete.
  drills: Enter starts the selected round, group, or drill. A drill's row shows your best time and the target time.
  drill: |
    Your work is checked after each command, and the next goal appears as soon as you reach this one. Each drill has a new cluster, but your command history, aliases, and variables carry over. At the prompt, `hint` shows a hint, `?` shows the solution, and {backKey} ends the round.

    After a wrong answer, the result shows your line and the right one. If a shorter command exists, `^` marks the parts that you did not type, and the timer waits until you press Enter. A drill is missed if you give up, take a hint, have to correct an answer, or take more than twice the target time. Missed drills come first in the next round.
  prompt:
    complete: Complete the word. Press twice to list the options
    history: Browse the command history
    search: Search the command history
    line: Go to the start or end of the line
    word: Move back or forward one word
    cut: Cut the previous word, cut to the start or end of the line, or paste. Avoid Ctrl-W in the exam, where it can close a browser tab. Alt-Backspace also cuts a word
    lastWord: Insert the last word of the previous command
    undo: Undo
    interrupt: Interrupt the running command
    suspend: 'Suspend the command. Resume it with `bg` or `fg`'
    clear: Clear the terminal
    exit: 'Exit the shell. After the last one, a new shell opens'
    scroll: Scroll the terminal. The mouse wheel also works
  labCommands: 'At the prompt, you can also run `cka-lab check`, `cka-lab hint`, `cka-lab task`, and `cka-lab next`.'

# The drill screens.
finalCheck:
  lead: This task has been answered, perhaps with one mistake. Verify the answer, repair it if necessary, and submit.
  duration: '{minutes} minutes'
  end: 'End the final check "{title}"? It is graded as it is.'
  outcomes:
    found: You found the mistake
    right: The answer was right
    missed: The mistake is still there
    broken: The answer was right before your change
    replaced: You repaired the mistake, but made another
  repaired: 'Repaired: {mistake}'
  recent: '{right} of your last {of} right'
  how: How to see it
  howBefore: How to see it, before your repair
  differences:
    also: 'The solution also prints:'
    instead: 'The solution prints instead:'
    without: 'The solution does not print:'
  others: 'The rest of the verification:'

sprint:
  speed: Speed, where 100 is the target pace
  firstRecord: Your first record
  newRecord: A new record, {gain} more than before
  record: Your record is {record}
  seeded: 'Seed {seed}: a chosen seed sets no record'
  incomplete: A record needs all {of} without a skip or a hint
  skipped: 'skipped, +{seconds} s'
  hinted: 'hint, +{seconds} s'
  hintCost: scores as skipped
  alias: The alias k saves 6 keystrokes in each kubectl command.
  abandoned: 'Ended after {played} of {of} drills'
  noSpeed: 'Play all {of} to get a speed'
  pace: speed {speed}
  shortRecord: record {record}
  count: '{count} sprints'
  time: '{seconds} s of {target} s'
  overview: Your sprint record is {record}, where 100 is the target pace.
  inaccurate: A record needs {right} answers right the first time

drills:
  final-check: A task that has been answered, perhaps with one mistake. Verify it, as in the last minutes of the exam.
  sprint: Ten kubectl commands from different groups, with a speed, an accuracy and a record. Advice comes at the end.
  mixed: Short, timed tasks on all topics. Missed drills come first. After them, drills that are due for review alternate with new ones.
  missedCount: '{count} missed'
  noMatch: 'No drill matches "{query}".'
  preparing: Preparing the drill...
  busy: A command is still running. Press Ctrl-C to stop it.
  summary: '{total} drills, {done} done, {due} due'
  matches: '{count} of {total} drills'
  progress: '{done} of {total}'
  count:
    one: '{count} drill'
    other: '{count} drills'
  mixedDuration: 5 minutes
  lookup: Find an example online, and adapt it. In the exam, you must not open search results outside the allowed sites. Mixed rounds omit these drills.
  status:
    new: new
    missed: missed
    due: due
    done: done
  groups:
    sprint: Sprint
    final-check: Final check
    mixed: Mixed round
    missed: Missed drills
    pods: Pods
    deployments: Deployments
    rollouts: Rollouts
    services: Services
    config: ConfigMaps and Secrets
    rbac: RBAC
    scheduling: Scheduling and nodes
    jobs: Jobs
    storage: Storage
    generate: Generate, edit, apply
    editing: YAML editing
    vim: vim for YAML
    queries: Queries and output
    jsonpath: JSONPath
    explain: kubectl explain
    verify: Inspect and verify
    extensions: CRDs and Kustomize
    machines: Node tools
    cluster: Cluster maintenance
    helm: Helm
    gateways: Gateways and Ingresses
    context: Contexts, certificates, patches
    lookup: Find examples on kubernetes.io
  placeholder: type a command or a topic
  target: '{seconds} s'

# A round of drills.
drill:
  timeLeft: '{time} left'
  repeat: 'You skipped this drill earlier.'
  seconds: '{seconds} s'
  paused: Timer paused. Press Enter for the next drill.
  time:
    inTarget: '{time}'
    best: '{time}, personal best'
    overTarget: '{time}, over target'
    tooSlow: '{time}, too slow'
    corrected: '{time}, after a wrong answer'
    hinted: '{time}, with a hint'
  accuracy: '{right} of {of} right the first time'
  recentAccuracy: 'Recent drills: {right} of {of} right the first time.'
  target: (target {seconds} s)
  keystrokes:
    one: '{count} keystroke'
    other: '{count} keystrokes'
  extraKeystrokes: '{count} keystrokes, possible in {fewest}'
  skipped: Skipped.
  practiced: Practiced.
  typeSolution: 'Type the solution once to continue:'
  makeChange: Make this change in the editor to continue. In vim, {vimTaskKey} toggles it.
  returnsLater: 'The drill returns in this round if time remains.'
  returnsNextRound: The drill returns in the next round.
  notYet: Not yet.
  finding: 'Expected: {expected}. Found: {found}.'
  count: '{done} of {attempted} done'
  totals: '{done} of {attempted} done, {inPar} within target'
  totalsWithSpeed: '{done} of {attempted} done, {inPar} within target, speed {speed}'
  previous: 'Previous round: {totals}'
  trend: 'Within target, by round: {bars} (best: {best})'
  slowest: 'Slowest: {title}, {factor} times the target'
  intro: Each drill is a short goal with a target time. Your work is checked after every command, and `k` is short for `kubectl`. If you are stuck, {hintKey} shows a hint, and F4 gives up and shows the solution. **Press Enter to show the first goal and start the timer.**
  sprintIntro: Each drill is a short goal with a target time. Your work is checked after every command, and `k` is short for `kubectl`. If you are stuck, {hintKey} shows a hint, and F4 skips to the next goal. The solutions come at the end. **Press Enter to show the first goal and start the timer.**
  previousDrill: 'Previous drill: {title}'
  wrong: Wrong.
  restored: That cannot be undone, so the cluster has been restored. Try again.
  changeInPlace: 'Change {subject} in place instead of deleting it.'
  hintCost: counts as missed
  noHint: There is no further hint.
  stillMissing: 'Still missing: {missing}'

# The lab list.
labs:
  total: '{solved} of {count} solved'
  totalWithGenerated: '{solved} solved ({generated} generated)'
  matches:
    one: '{count} of {total} labs matches'
    other: '{count} of {total} labs match'
  states:
    new: new
    open: open
    tried: tried
    solved: solved
    due: due
    passed: passed
  tries: tried {count}x
  solvedCount: '{count} solved'
  levels:
    easy: easy
    exam: exam
    hard: hard
  set: 'Five new tasks, timed: {topic}'
  aboutGenerated: Each task is generated, with a goal and a starting state that you have not seen. It has three levels, and can also be taken as a test.
  placeholder: type a topic, such as pvc
  all: all
  none: No labs are available.
  noMatch: No lab matches "{query}". Press Esc to clear the filter.
  noMatchForFilters: No lab matches these filters. Press Esc to clear them.
  fastest: best {time}
  kinds:
    generated: new every time
    test: Test
  incident: Repair a broken cluster
  level1: Simpler than in the exam
  level2: As in the exam
  level3: Harder than in the exam
  test: A new task, without help
  reserved: '{count} more are reserved for mock exams'

# The cluster dashboard.
dashboard:
  node: 'Node {name}: {status}, {age} old'
  pod: 'Pod {name} in {namespace}: {facts}'
  ready: '{ready} ready'
  restarts: 'restarts {restarts}'
  age: '{age} old'
  title: Nodes and Pods
  requested: 'requested:'
  pods:
    one: '{count} Pod'
    other: '{count} Pods'
  well: 'All nodes and Pods are healthy ({nodes} nodes, {pods} Pods).'
  wrong: 'Unhealthy: {nodes} of {allNodes} nodes, {pods} of {allPods} Pods.'
  missing: 'Missing: {what}.'
  homeless: Pods not assigned to a node
  trouble: 'Showing the last known state. Error: {trouble}.'
  details: Details

# The tutorial screens. The English text of each tutorial is in labs/tutorials/, whose README explains how to translate it.
tutorial:
  scrollUp: Scroll up to see the whole output.
  type: 'Type the command after the `$` in the terminal, and press Enter:'
  wait: 'This step completes by itself. Press {menuKey} k to skip the wait.'
  already: 'This step is already complete. Press Enter to continue.'
  notYet: 'This step is not complete yet. Press {menuKey} k to skip it.'
  impossible: 'The tutorial requires a cluster with node01 and node02. To create one, run `cka-lab cluster new`.'
  missing: 'Not complete yet. Expected: {what}.'
  differs: 'The object already exists with different settings. Delete and recreate it:'
  away: You are logged in to {host}. Run `exit` first.
  confirmRestart: Delete the sandbox cluster and restart the tutorial?
  repairs: 'A change that you made in the tutorial still affects the cluster. To undo it, run the following in the sandbox terminal:'
  connect: 'This step runs on {host}. Run `ssh {host}` first.'
  wrongNamespace: Not complete yet. Your command used the namespace `{used}`. Pass `-n {wanted}`.
  unexpectedOutput: Not complete yet. The step needs a different output. Press {hintKey} for a hint.
  challenge: 'Choose the commands yourself. Press {hintKey} for a hint.'
  task: Solve this task on your own.
  testingOut:
    task: Solve this task on your own to finish the tutorial.
    notYet: The challenge is not complete yet.
    unexpectedOutput: Not complete yet. The challenge needs a different output.
    stalled: Waiting has not helped. Check your work, or restart the step ({menuKey} r).
    failed: The command failed. Read its error message.
    broken: Pod {name} cannot start. Find the cause, or restart the step ({menuKey} r).
  confirmLoss: 'The tutorial needs to delete or change your own work in the sandbox: {names}. Continue?'
  confirmLosses: 'The tutorial needs to delete or change your own work in the sandbox: {names}, and {count} more. Continue?'
  keepAndFinish: Keep and finish
  confirmRestartOwn: Restart the tutorial on a new cluster? Your sandbox is kept.
  derivedHint:
    demonstration: 'Type {commands} with the arguments that are shown. Tab completes a name, and ↑ recalls a command so that you can correct it.'
    challenge: 'Commands that you can use: {commands}. Add `--help` to see how a command is used.'
    edit: 'Add the lines with `+`, and remove those with `-`. In vim, Esc and `u` undo a change, and `:wq` saves and quits.'
    wait: No command is needed. The step completes as time passes, and you can skip the wait.
  notRestored: Other changes to the sandbox cluster prevented a full restore. Run `cka-lab why` to find them, or restart the tutorial on a new cluster.
  list:
    intro: Tutorials teach one topic at a time. If you are new to Kubernetes, take them in order.
    note: '{count} of {total} finished'
    minutes: '{count} min'
    new: not started
    started: 'step {n} of {of}'
    finished: finished
    skipped: skipped
  finished:
    cleaned: The objects of this tutorial have been deleted from your sandbox cluster.
  waiting: 'Waiting for: {what}.'
  stalled: Waiting has not helped. Get a hint ({hintKey}), or restart the step ({menuKey} r).
  failed: The command failed. Read its error message, or get a hint ({hintKey}).
  otherPrograms: other
  broken: Pod {name} cannot start. Get a hint ({hintKey}), or restart the step ({menuKey} r).
  confirmRestore: 'Restore this step? Your edits to the tutorial''s objects and files are discarded. Your other work is kept.'
  confirmSkip: 'Skip this step? It is completed for you.'
  wholeTutorial: Whole tutorial
  thisStep: This step
  skipping: 'Skipping the wait...'
  finishing: 'Finishing the tutorial...'
  typo: 'You typed `{typed}` instead of `{wanted}`.'
# The exam screens.
exam:
  task:
    heading: 'Task {n} of {of}, {weight}%'
    flagged: 'flagged'
    done: 'answered'
    open: 'open'
    flag: 'flag'
    hostWarning: 'Connect to the correct host. Otherwise, this task may score zero.'
    onBase: 'Complete this task on the base host.'
    eachHost: 'Connect to each host from base: {commands}'
    otherNodes: '{commands} (from there, you can reach the other nodes by name)'
  columns:
    weight: 'weight'
    host: 'host'
    time: 'time'
    status: 'status'
    task: 'task'
  title:
    notes: Exam notes (saved automatically)
    grading: Grading
  confirm:
    start: 'Start the {minutes}-minute exam? It cannot be paused.'
    practice: 'Start the {minutes}-minute exam?'
    discard: 'Discard "{title}" and start the {minutes}-minute exam?'
    finish: Finish the exam and view your results?
    cancel: Discard the exam without a result? Unopened tasks stay new.
    untouched: 'You have not attempted a task. Discard the exam without a result?'
    lowersEstimate: Finishing it can lower your estimate.
    discardExam: 'Discard'
    finishAnyway: 'Finish anyway'
    flagged: 'Still flagged: {tasks}.'
    finishEarly:
      one: 'Finish the exam? {count} task is not marked as answered.'
      other: 'Finish the exam? {count} tasks are not marked as answered.'
  stop:
    command: '"{command}" in terminal {tab}'
    elsewhere: '"{command}" in another window'
    connect: Only one task's cluster can run at a time. Connect to the cluster of task {n}?
    pause: Pause the exam?
    effect: This stops {commands}. Unsaved edits are lost.
    'yes': Yes, stop
    'no': 'No'
    stopped: '"{command}" was stopped.'
    atEnd: The end of the exam stopped {commands}.
  clock:
    left: '{time} left'
    paused: '{left}, paused'
    warning:
      one: 'ONLY {count} MINUTE LEFT'
      other: 'ONLY {count} MINUTES LEFT'
    over: TIME IS UP
  version: Kubernetes v{version} (change in Settings).
  caveats:
    topic: Tasks on a topic of your choice can prove skills, but do not change your estimate.
    hard: It counts only if you pass, and never lowers your estimate.
    seen: You have seen most of its tasks, so it is not your recent exam, and only the new tasks count toward your estimate.
    practice: An exam that can be paused does not count as your recent exam.
  tooMuchWork: The tasks need more time than you have, so choose what to skip.
  browser:
    advice: As in the real exam, look things up on kubernetes.io, starting from each task's links.
    question: Docs is quicker, so it can raise your score. Open it anyway, for example because you are offline?
    inVim: If you are offline, leave vim and press F8 to open Docs for this exam.
    'yes': Open Docs
    copy: Copy link
  intro: Each task has its own cluster. Your work is graded when you finish, and the passing score is 66.
  closedDocs: Docs closes what the real exam's documentation lacks.
  list:
    custom: Custom exam
    test: Test
    unseen: new
    best: best {best} of 100
    about:
      custom: Choose domains, skills, or labs that you failed, and set a time limit.
      test: One new task on the skill that most needs a test. It counts toward your estimate.
      placement: A few short tasks from different domains show where to start.
      generated: The tasks are new every time.
      hard: '{tasks} new, difficult tasks. They need more time than you have, so choose what to skip. It counts only if you pass.'
      fixed: '{tasks} tasks.'
      unseen: '{tasks} reserved tasks. They become labs after you finish this exam. Take it last.'
      replaced:
        one: '{tasks} tasks. {count} unavailable lab is replaced from the same domain.'
        other: '{tasks} tasks. {count} unavailable labs are replaced from the same domain.'
      report: Open the report of this exam.
  custom:
    size:
      one: '{count} task in {minutes} minutes.'
      other: '{count} tasks in {minutes} minutes.'
    shortened:
      one: '{count} task in {minutes} minutes. No more tasks match your selection.'
      other: '{count} tasks in {minutes} minutes. No more tasks match your selection.'
    noFailedLabs: You have no failed labs to retry with these options.
    noLabs: No task on these topics fits in the time limit.
  customIntro: >-
    Select the topics for your exam, or leave them all unselected to include every topic.
    The time limit matches the pace of the real exam.
  practiceMode: Allow pausing
  failedOnly: Only labs that you did not fully solve last time
  preparing: Preparing the task...
  grading: 'Grading task {n} of {of}...'
  firstTask: This is the first task.
  lastTask: This is the last task.
  pausing: Pausing...
  resuming: Resuming...
  canceled: The exam was canceled.
  cannotCancel: You have attempted a task, so you can only finish the exam ({menuKey} x).
  cannotPause: This exam does not allow pausing.
  finishedElsewhere: The exam was finished in another window.
  continuedElsewhere: The exam was continued in another window.
  reportSaved: 'Saved the report to {path}.'
  reportNotSaved: 'Cannot save the report: {reason}'
  label: EXAM
  summary: '{done} of {count} answered, {flagged} flagged'

# The components view.
parts:
  live: live
  step: step {number} of {count}
  nothing: >-
    No recent changes. Run a command that changes the cluster to see how each component responds.
    (etcd keeps only the last few minutes of history.)
  who:
    you: you
    person: you as {name}
    server: API server
    scheduler: scheduler
    kubelet: kubelet on {name}
  # Text in the boxes of the diagram. At 80 columns, the API server's box fits 34 characters and a node's box fits 20.
  box:
    you: you
    done: (done)
    checked: authn ✓  authz ✓  admission ✓
    authorization: authn ✓  authz ×
    admission: authn ✓  authz ✓  admission ×
    refused: connection refused
    mute: cannot reach etcd
    revision: revision {revision}
    waits: "{pod}  Pending"
    off: "{program}: down"
    pods:
      one: "containerd  {count} Pod"
      other: "containerd  {count} Pods"
    services: "kube-proxy  {count} svc"
    homeless:
      one: "{count} Pod pending"
      other: "{count} Pods pending"
    untended:
      one: "{count} object to reconcile"
      other: "{count} objects to reconcile"
  # A short summary of each step, shown in the list. {kind} is lowercase, as in kubectl output.
  what:
    created: create {kind} {name}
    changed: update {kind} {name}
    scaled: scale {kind} {name} to {count}
    deleted: delete {kind} {name}
    cordon: cordon node {name}
    bind: bind pod {name} to {node}
    unschedulable: "pod {name} is unschedulable"
    preempt: preempt pod {name}
    mirror: create mirror pod {name}
    gone: remove pod {name}
    stopped: pod {name} has stopped
    ended: "pod {name} finished: {phase}"
    failing: "pod {name}: {reason}"
    restarted: "pod {name} restarted ({count})"
    running: pod {name} is ready
    unready: pod {name} is no longer ready
    starting: start pod {name}, pull {image}
    joined: register node {name}
    nodeReady: node {name} is Ready
    nodeLost: node {name} is unreachable
    tainted: taint node {name}
    untainted: remove a taint from node {name}
    evicted: evict pod {name}
    garbage: delete {kind} {name}
    replicaset: create {kind} {name}
    resized: "scale replicaset {name} to {count}"
    pod: create pod {name}
    fewer: delete pod {name}
    job: create job {name}
    endpoints:
      one: "{name}: {count} endpoint"
      other: "{name}: {count} endpoints"
    completed: "{kind} {name}: {count} of {wanted} completed"
    counted: "{kind} {name}: {count} of {wanted} ready"
    volume: "{name} is bound"
    furnished: create {kind} {name}
    made: create {kind} {name}
    removed: delete {kind} {name}
    refused: "rejected: {verb} {kind} {name}"
    noted: update status of {kind} {name}
  # The explanation of the selected step, shown below the list.
  why:
    asked: >-
      This is your request. It passed authentication (authn), authorization (authz), and admission control, and the API server stored
      the result in etcd. Your command has finished. The remaining steps come from components that watch the API server.
    authorization: >-
      The user is authenticated, but no RBAC rule allows this request: {message}. etcd is unchanged. A Role and a RoleBinding can
      grant the permission.
    admission: >-
      The request is authorized, but it failed validation or admission control: {message}. etcd is unchanged.
    cordon: >-
      You marked the node as unschedulable. Its existing Pods keep running, but the scheduler no longer assigns new Pods to it.
    deleted: >-
      You requested a deletion. If cleanup is needed first, such as stopping a Pod's containers, the object remains until the
      responsible component has finished.
    bind: >-
      The scheduler watches for Pods that have no node. It filtered out unsuitable nodes and scored the rest, and {node} ranked
      highest. The scheduler only sets the Pod's nodeName. The kubelet on {node} then starts the Pod.
    unschedulable: >-
      The scheduler found no suitable node and recorded the reason: {reason}. The Pod stays Pending, and the scheduler retries after
      a relevant change in the cluster.
    preempt: A Pod with a higher priority did not fit on any node, so the scheduler deletes this Pod to make room.
    mirror: >-
      This is a static Pod: the kubelet on {node} runs it from a file in its manifests directory. The kubelet creates a mirror Pod in
      the API server so that you can see it with kubectl.
    gone: >-
      The containers have stopped. The kubelet on {node} cleans up the Pod's resources and reports this to the API server. Only then
      is the Pod object removed.
    ended: All containers in the Pod have exited. The kubelet on {node} records the result in the Pod's status.
    failing: >-
      A container exited or failed to start. The kubelet on {node} retries with an increasing delay (back-off). To find the cause,
      run `kubectl describe pod` and `kubectl logs`.
    running: >-
      The containers are running and their readiness probes, if any, pass. The kubelet on {node} gets the container state from the
      container runtime and reports it in the Pod's status.
    unready: >-
      The Pod is not ready. Services do not send traffic to it until it is ready again.
    starting: >-
      The kubelet on {node} watches for Pods that are assigned to its node. It calls the container runtime to pull the image and
      start the containers, and reports the progress in the Pod's status.
    node: The kubelet registers its node with the API server and reports the node's status. Pods can be scheduled once the node is Ready.
    nodeLost: >-
      The kubelet on {name} has not renewed its Lease for 50 seconds, so the node controller sets the Ready condition to Unknown. The
      node's Pods might still be running, but no new Pods are scheduled on it.
    tainted: >-
      A taint keeps Pods off a node unless they tolerate it. The node controller adds and removes taints based on the node's conditions.
    evicted: >-
      The Pod's toleration for the node's taint (5 minutes by default) has expired, so the Pod is deleted. Its controller creates a
      replacement on another node. If the kubelet is down, it stops the old containers when it recovers.
    garbage: >-
      The owner of this object was deleted (see ownerReferences), so the garbage collector deletes this object too. This is how
      deleting a Deployment also deletes its ReplicaSets and their Pods.
    replicaset: >-
      The Deployment controller does not create Pods directly. It creates a ReplicaSet for each revision of the Pod template, and
      sets the number of replicas in each one.
    resized: >-
      The Deployment controller only changes the ReplicaSet's replicas field. The ReplicaSet controller then creates or deletes Pods
      to match it.
    pod: >-
      The {controller} found fewer Pods than desired, so it creates one. The new Pod is only an API object: it has no node and no
      running containers yet.
    fewer: >-
      The {controller} found more Pods than desired, so it deletes this one.
    job: The CronJob is due, so the CronJob controller creates a Job. The Job controller then creates the Pods.
    endpoints: >-
      The EndpointSlice controller records the IP addresses of the Pods that match the Service's selector. On every node, kube-proxy
      then updates its rules to send connections to those addresses.
    counted: >-
      The {controller} updated the Pod counts in the object's status. `kubectl get` shows these stored values instead of counting
      the Pods itself.
    volume: >-
      A PersistentVolumeClaim (PVC) was bound to a PersistentVolume. They now reference each other, and Pods that use the PVC can start.
    furnished: >-
      Every namespace automatically gets a ServiceAccount named default, and a ConfigMap with the CA certificate that Pods use to
      verify the API server.
    other: >-
      This component watches the API server. It made this update in response to a change in an object that it manages.
  # The description of the selected component.
  is:
    kube-apiserver: >-
      All other components communicate through the API server, and only the API server connects to etcd. It checks every request and
      sends each change to the clients that are watching for it.
    etcd: >-
      etcd stores every object under a key. Each write increments the revision, which appears as the object's resourceVersion. The
      other components can be recreated, but etcd holds the cluster state and needs a backup.
    kube-controller-manager: >-
      kube-controller-manager runs many controllers in one process. Each controller watches one kind of object and changes the
      current state to match the desired state.
    kube-scheduler: The scheduler selects a node for each unassigned Pod and records it in the Pod's nodeName field.
    kubelet: >-
      The kubelet uses the container runtime to run the Pods that are assigned to its node, and reports their status to the API server.
    kube-proxy: >-
      kube-proxy maintains rules in each node's kernel that forward connections from a Service's IP address to one of its Pods.
    coredns: CoreDNS is the cluster's DNS server. It watches Services and resolves names such as kubernetes.default.svc for Pods.
  # The effect on the cluster while the selected component is stopped.
  off:
    kube-apiserver: >-
      All API requests fail, and kubectl reports "connection refused". Existing Pods keep running, and kubelets still restart
      containers that exit.
    etcd: >-
      The API server cannot read or write objects, so API requests fail. Existing Pods keep running.
    kube-controller-manager: >-
      No controllers are running, so new Deployments get no Pods and deleted Pods are not replaced. Existing Pods keep running.
    kube-scheduler: New Pods are not assigned to a node and stay Pending. Existing Pods keep running.
    kubelet: >-
      Pods cannot be started or stopped on this node, but existing containers keep running. The node becomes NotReady after 50
      seconds, and 5 minutes later its Pods are evicted and replaced on other nodes.
    kube-proxy: >-
      The existing rules stay in the kernel, so existing Services keep working. The rules are no longer updated: new Services are
      unreachable, and connections are still sent to deleted Pods.
    coredns: Pods can no longer resolve Service names. Connections to IP addresses still work.
  stop:
    typed: "Ran on {host}: {line}"
    refused: "Error on {host}: {answer}"
    elsewhere: >-
      The manifest for this component is not in /etc/kubernetes/manifests or /etc/kubernetes, so this shortcut cannot move it. If
      you stopped the component another way, undo that change in the terminal.
  # The view of network requests between containers (r).
  request:
    none: 'This tab lists the traffic between Pods while it is open, and there has been none so far. To see the path of your own last request, press 5.'
    position: request {number} of {count}
    policies: "policies: {policies}"
    service: >-
      {asked} is a Service with a virtual IP address. On the client's node, the iptables chain {rule}, created by kube-proxy,
      changed the destination to {server}.
    direct: The client connected directly to {server}, without a Service.
    outside: The destination is outside the cluster.
    name: >-
      This is a DNS query. The client's /etc/resolv.conf points to the CoreDNS Service, and {server} responded.
    nobody: >-
      The Service {asked} has no ready endpoints. Check that its selector matches the Pod labels and that the Pods are ready.
    egress: "A NetworkPolicy blocks egress from the client, so the connection times out. Policies that apply: {policies}."
    ingress: "A NetworkPolicy blocks ingress to {server}, so the connection times out. Policies that apply: {policies}."
    refused: The request reached {server}, but no process is listening on that port.
    lost: There was no response. The address is not in use, or the traffic is blocked on the way.
  object:
    title: "{kind} {name}, revision {revision}"
    created: This step created the object.
    removed: "This step deleted the object. Its last state was:"
    changed: Changes in this step
    whole: The object after this step

incident:
  title: Repair a broken cluster
  intro: A healthy cluster is broken in a new way each time. The task describes only the symptom, and any repair that restores health without causing harm earns full points.
  level1: One fault
  level2: Two faults in different layers
  level3: Three or more faults, a hidden one, and distractions

estimate:
  title: Estimated score ({low} to {high})
  score: Estimated score {score}
  range: ({low} to {high}), pass {pass}
  trend: Estimate by day
  pass: 'pass {pass}'
  today: today
  afterTutorials: A score estimate follows the last one.
  testCount: '{count} of {total} tests for a score estimate'
  needsDomain: 'To estimate your score, take a test in {domain}.'
  needsExamLevel: To estimate your exam score, take more tests.
  verdicts:
    not-ready: Not ready yet
    close: Close to passing
    on-track: On track
    unconfirmed: Needs a timed exam
    withdrawn: Depends on disputes
    ready: Likely to pass
  next:
    withdrawn: 'With your withdrawn results, it could be below {pass}.'
    exam-minutes: Press {key} to take one.
    exam-score: Press {key} to take one, and score {pass}.
    domains: To be likely to pass, take a test in each domain.
    exam-level-tasks: To be likely to pass, take more tests.
    none: This is not calibrated against real exams.
