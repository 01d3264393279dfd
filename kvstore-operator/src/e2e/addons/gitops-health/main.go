// Reads a resource as JSON, and prints its health for Flux and for Argo CD. Flux uses the library kstatus. Argo CD runs
// a rule in GopherLua, by default without the string library. The argument is that rule.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"

	lua "github.com/yuin/gopher-lua"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
)

func toLua(state *lua.LState, value any) lua.LValue {
	table := state.NewTable()
	switch value := value.(type) {
	case bool:
		return lua.LBool(value)
	case int64:
		return lua.LNumber(value)
	case float64:
		return lua.LNumber(value)
	case string:
		return lua.LString(value)
	case []any:
		for _, element := range value {
			table.Append(toLua(state, element))
		}
	case map[string]any:
		for name, field := range value {
			table.RawSetString(name, toLua(state, field))
		}
	default:
		return lua.LNil
	}
	return table
}

func main() {
	var resource unstructured.Unstructured
	if err := json.NewDecoder(os.Stdin).Decode(&resource); err != nil {
		log.Fatal(err)
	}
	flux, err := status.Compute(&resource)
	if err != nil {
		log.Fatal(err)
	}
	state := lua.NewState(lua.Options{SkipOpenLibs: true})
	lua.OpenBase(state)
	lua.OpenTable(state)
	state.SetGlobal("obj", toLua(state, resource.Object))
	if err := state.DoString(os.Args[1]); err != nil {
		log.Fatal(err)
	}
	fmt.Println(flux.Status, state.GetField(state.Get(-1), "status"))
}
