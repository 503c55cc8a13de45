package narrate

// ByUser is byUser.
var ByUser = byUser
