// This target has no code. `swift build` takes one product only, so scripts/build names this
// target, which depends on all four programs.
