description: ScheduleAnyway makes the constraint a preference.
replace:
  - from: DoNotSchedule
    to: ScheduleAnyway
