description: You used ScheduleAnyway, which makes the constraint a preference.
replace:
  - from: DoNotSchedule
    to: ScheduleAnyway
