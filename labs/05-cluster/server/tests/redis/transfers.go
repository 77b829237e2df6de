// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// transfers PORT PREFIX: transfers.py for go-redis. It is compiled together with the manual's example.
package main

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

func transferBy(ctx context.Context, client *redis.Client, way, name string) error {
	if way == "pool" {
		return transfer(ctx, client, "a/"+name, "z/"+name, 30)
	}
	connection := client.Conn()
	defer connection.Close()
	return transfer(ctx, connection, "a/"+name, "z/"+name, 30)
}

func work(ctx context.Context, client *redis.Client, way string, task int) {
	for number := 0; ; number++ {
		name := fmt.Sprintf("%s/%s/%d/%d", os.Args[2], way, task, number)
		for client.Set(ctx, "note/"+name, 1, 0).Err() != nil {
			time.Sleep(50 * time.Millisecond)
		}
		if err := transferBy(ctx, client, way, name); err != nil {
			fmt.Println(name, err)
		} else {
			fmt.Println(name, "OK")
		}
	}
}

func main() {
	client := redis.NewClient(&redis.Options{Addr: "127.0.0.1:" + os.Args[1]})
	for task := range 3 {
		go work(context.Background(), client, "held", task)
		go work(context.Background(), client, "pool", task)
	}
	select {}
}
