## Heist in Godot: godot --path . -- ws://127.0.0.1:PORT/TOKEN
## With --auto after the URL it plays one game by itself. Heist.sol describes the state.
extends VBoxContainer

const CREWS := [[1, 2, 3, 4, 5, 6, 7], [1, 2, 3, 4, 5, 5, 8], [1, 1, 3, 4, 6, 6, 7]]
## Offsets among a player's five bytes, then in the whole state.
enum { CREW, THIEVES, SCORE, OPENED, LAST, SAFES = 10, LOOT = 11, SEALS = 13 }

var is_auto := "--auto" in OS.get_cmdline_user_args()
@onready var table := $Table


func _ready() -> void:
	for place in 7:
		var button := Button.new()
		button.custom_minimum_size = Vector2(64, 80)
		button.disabled = true
		button.pressed.connect(send.bind(place))
		$Crew.add_child(button)
	$Next.pressed.connect(go_on)
	table.changed.connect(show_table)
	table.opened.connect(find_table)
	table.closed.connect(func(): $Status.text = "The bridge is gone.")
	var arguments := OS.get_cmdline_user_args()
	if arguments.is_empty() or table.open(arguments[0]) != OK:
		$Status.text = "Run cos-gamenet bridge heist,\nand give its URL after --"


func is_running() -> bool:
	return table.seat >= 0 and table.shares.is_empty()


func go_on() -> void:
	if is_running():
		table.resign()
	else:
		find_table()


func find_table() -> void:
	$Status.text = "Looking for an opponent…"
	var error: String = await table.find_match()
	if error != "" and not is_running():
		$Status.text = "No table: " + error


func of(player: int, field: int) -> int:
	return table.state[5 * player + field]


func has_chosen(player: int) -> bool:
	return table.state.slice(SEALS + 32 * player, SEALS + 32 * (player + 1)).count(0) < 32


func show_table() -> void:
	var own: int = table.seat
	var other := 1 - own
	var headline: String = "Who goes for %d?" % table.state[LOOT] if is_running() else "Your share: %d %%" % (table.shares[own] / 100)
	$Status.text = "%s\nYou %d, they %d\nLast safe: %d against %d" % [headline, of(own, SCORE), of(other, SCORE), of(own, LAST), of(other, LAST)]
	$Next.text = "Resign" if is_running() else "Find an opponent"
	for place in 7:
		var button: Button = $Crew.get_child(place)
		button.text = str(CREWS[of(own, CREW)][place])
		button.disabled = not table.can_play or has_chosen(own) or (of(own, THIEVES) >> place) & 1 == 0
	if table.can_play and has_chosen(own) and has_chosen(other) and of(own, OPENED) == 0:
		table.play(table.note, PackedByteArray(), true)
	elif is_auto:
		play_by_itself()


func send(place: int) -> void:
	var opening := PackedByteArray([place]) + Crypto.new().generate_random_bytes(32)
	var commitment: PackedByteArray = await table.keccak(PackedByteArray([table.seat, table.state[SAFES]]) + opening)
	if await table.play(commitment, opening) == "":
		print("committed")


func play_by_itself() -> void:
	var buttons := $Crew.get_children().filter(func(button): return not button.disabled)
	if not is_running():
		print($Status.text)
		get_tree().quit()
	elif not buttons.is_empty():
		buttons.pick_random().pressed.emit()
