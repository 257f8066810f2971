//go:build !sdk

package main

func useSDK() (closeSDK func()) { return func() {} }
