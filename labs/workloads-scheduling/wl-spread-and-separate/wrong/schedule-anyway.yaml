description: You used ScheduleAnyway, which makes the constraint a preference.
breaks: [1]
replace:
  - from: DoNotSchedule
    to: ScheduleAnyway
