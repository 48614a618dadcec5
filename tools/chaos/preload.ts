// Loaded by each thread of each relayer, before its program.
import "../../test/support/layer2/threadFaults";
import "./steppedClock";
