/// Two days of which the second cannot be before the first.
struct DaySpan<Content>: Sendable {
  let start: any AnySlot
  let end: any AnySlot
  /// Both, if they are given.
  let days: @Sendable (Content) -> (start: CalendarDate, end: CalendarDate)?

  init<Day: DayValue>(_ start: any Slot<Content, Day?>, _ end: any Slot<Content, Day?>) {
    (self.start, self.end) = (start, end)
    days = { content in
      guard let start = content[keyPath: start], let end = content[keyPath: end] else { return nil }
      return (start.calendarDate, end.calendarDate)
    }
  }
}
