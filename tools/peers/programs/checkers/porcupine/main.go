// Judges histories with porcupine. A line on stdin is a history, `{"model": "kv" or "queue", "operations": […]}`; a line on stdout is
// what porcupine says of it: "Ok", "Illegal" or "Unknown".
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"
)

const patience = 60 * time.Second

type input struct {
	Op       string `json:"op"`
	Key      string `json:"key"`
	Value    string `json:"value"`
	Expected string `json:"expected"`
}

type output struct {
	Value *string `json:"value"`
	Done  bool    `json:"done"`
}

type operation struct {
	Input input `json:"input"`
	// Nil: never answered.
	Output *output `json:"output"`
	Call   int64   `json:"call"`
	Return *int64  `json:"return"`
}

type history struct {
	Model      string      `json:"model"`
	Operations []operation `json:"operations"`
}

// value is what a key has; comparable, so that porcupine recognises states.
type value struct {
	there bool
	text  string
}

func main() {
	in := bufio.NewScanner(os.Stdin)
	in.Buffer(nil, 256<<20)
	out := json.NewEncoder(os.Stdout)
	for in.Scan() {
		var given history
		if err := json.Unmarshal(in.Bytes(), &given); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		if err := out.Encode(judge(given)); err != nil {
			os.Exit(1)
		}
	}
}

func judge(given history) porcupine.CheckResult {
	model := porcupine.Model{Partition: byKey, Init: func() any { return value{} }, Step: stepKey}
	if given.Model == "queue" {
		model.Init = func() any { return "" }
		model.Step = stepQueue
	}
	operations := make([]porcupine.Operation, 0, len(given.Operations))
	for _, one := range given.Operations {
		end := int64(math.MaxInt64)
		if one.Return != nil {
			end = *one.Return
		}
		operations = append(operations, porcupine.Operation{Input: one.Input, Output: one.Output, Call: one.Call, Return: end})
	}
	return porcupine.CheckOperationsTimeout(model, operations, patience)
}

func byKey(all []porcupine.Operation) [][]porcupine.Operation {
	places := map[string]int{}
	var parts [][]porcupine.Operation
	for _, one := range all {
		key := one.Input.(input).Key
		place, known := places[key]
		if !known {
			place = len(parts)
			places[key] = place
			parts = append(parts, nil)
		}
		parts[place] = append(parts[place], one)
	}
	return parts
}

func stepKey(state, in, out any) (bool, any) {
	before, asked, answer := state.(value), in.(input), out.(*output)
	written := value{there: true, text: asked.Value}
	conditional := func(holds bool, after value) (bool, any) {
		if answer != nil && answer.Done != holds {
			return false, before
		}
		if holds {
			return true, after
		}
		return true, before
	}
	switch asked.Op {
	case "get":
		if answer == nil {
			return true, before
		}
		if answer.Value == nil {
			return !before.there, before
		}
		return before == value{there: true, text: *answer.Value}, before
	case "put":
		return true, written
	case "append":
		return true, value{there: true, text: before.text + asked.Value}
	case "create":
		return conditional(!before.there, written)
	case "delete":
		return conditional(before.there, value{})
	case "compareAndSwap":
		return conditional(before == value{there: true, text: asked.Expected}, written)
	}
	panic("unknown operation " + asked.Op)
}

// A queue is the text of its elements, each with a comma behind it.
func stepQueue(state, in, out any) (bool, any) {
	before, asked, answer := state.(string), in.(input), out.(*output)
	if asked.Op == "push" {
		return true, before + asked.Value + ","
	}
	first, rest, found := strings.Cut(before, ",")
	if answer == nil {
		return true, rest
	}
	if answer.Value == nil {
		return !found, before
	}
	return found && first == *answer.Value, rest
}
