// Loaded by each thread of each relayer, before its program.
import "../../support/threadFaults";
import "./steppedClock";
