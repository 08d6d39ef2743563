package main

import (
	"bytes"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"time"
)

func main() {
	nodes := []string{"http://127.0.0.1:7101", "http://127.0.0.1:7102", "http://127.0.0.1:7103"}
	token := lead(nodes, "prod/billing", os.Args[1])
	for {
		fmt.Println("sends invoices with token", token)
		time.Sleep(10 * time.Second)
	}
}

// lead waits until this process leads. The process ends before its lease does.
func lead(nodes []string, name, id string) string {
	random := make([]byte, 16)
	rand.Read(random)
	question := map[string]any{"instance": hex.EncodeToString(random), "ttlMs": 5000}
	path := "/elections/" + url.PathEscape(name) + "/candidates/" + url.PathEscape(id)
	elected := make(chan string)
	go func() {
		var end *time.Timer
		node := nodes[0]
		for seq := 1; ; seq++ {
			sent := time.Now()
			question["seq"] = seq
			answer := put(node+path, question)
			if answer.Term > 0 {
				question["term"] = answer.Term
			}
			switch {
			case answer.IsLeader:
				question["token"], question["ticket"] = answer.Token, answer.Ticket
				left := time.Until(sent.Add(time.Duration(answer.LeaseMs-500) * time.Millisecond))
				if end == nil {
					end = time.AfterFunc(left, func() { os.Exit(1) })
					elected <- answer.Token
				}
				end.Reset(left)
			case answer.LeaderAddress != "":
				node = "http://" + answer.LeaderAddress
			case answer.Term == 0:
				nodes = append(nodes[1:], nodes[0])
				node = nodes[0]
			case answer.Reason == "" && end != nil:
				os.Exit(1) // somebody has taken the name away
			}
			time.Sleep(time.Second)
		}
	}()
	return <-elected
}

type answer struct {
	IsLeader                             bool
	Term, LeaseMs                        int64
	Token, Ticket, LeaderAddress, Reason string
}

func put(url string, question map[string]any) (said answer) {
	body, _ := json.Marshal(question)
	request, _ := http.NewRequest("PUT", url, bytes.NewReader(body))
	request.Header.Set("Content-Type", "application/json")
	client := http.Client{Timeout: time.Second}
	if response, err := client.Do(request); err == nil {
		defer response.Body.Close()
		json.NewDecoder(response.Body).Decode(&said)
	}
	return said
}
